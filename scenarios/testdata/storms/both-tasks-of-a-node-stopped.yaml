name: both-tasks-of-a-node-stopped
about: A node gets two tasks of a global service. The orchestrator stops one, and the updater the other.
seed: 60
cluster:
  managers: [m1, m2, m3]
  workers: [w1]
  settings: { persist: [100ms, 400ms] }
  services:
    - spec: { Name: a, TaskTemplate: { ContainerSpec: { Image: "app:2" } }, Mode: { Global: {} } }
      previous: { Name: a, TaskTemplate: { ContainerSpec: { Image: "app:1" } }, Mode: { Global: {} } }
      tasks: [{ state: running, node: m3, desired: running, older: previous }]
timeline:
  - { at: 200s, docker: "service update -d --image hc a" }
  - { at: 200s, docker: "swarm init --force-new-cluster", on: m1 }
  - { at: 200.05s, docker: "service update -d --update-monitor 100h a" }
until: 6m
