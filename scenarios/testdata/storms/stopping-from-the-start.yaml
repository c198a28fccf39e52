name: stopping-from-the-start
about: A task that runs from the start, but is meant to shut down, is stopped.
cluster:
  managers: [m1]
  services:
    - spec: { Name: web, TaskTemplate: { ContainerSpec: { Image: app } }, Mode: { Replicated: { Replicas: 1 } } }
      tasks: [{ state: running, node: m1, slot: 1, desired: shutdown }]
until: 5m
expect:
  - { at: 30s, service: web, alive: 1 }
