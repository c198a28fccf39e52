name: classic-spread
about: What spread did in standalone Swarm. The emptiest engine first, by the share of its resources and not by tasks.
seed: 32
# The same day as in classic-strategies.yaml. Swarm mode's own rule is another one: it counts tasks of the service.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: node-1, cpus: 2, memory: 2150m }
    - { name: node-2, cpus: 2, memory: 2150m }
    - { name: node-3, cpus: 2, memory: 2150m }
  settings: { scheduler: classic-spread }
timeline:
  - { at: 0s, docker: "service create --detach --name c1 --reserve-memory 1g app" }
  - { at: 2s, docker: "service create --detach --name c2 --reserve-memory 1g app" }
  - { at: 4s, docker: "service create --detach --name c3 --reserve-memory 1g app" }
  - { at: 6s, docker: "service create --detach --name c4 --reserve-memory 1g app" }
  - { at: 10s, docker: "service create --detach --name c5 --reserve-memory 1g app" }
  - { at: 12s, docker: "service create --detach --name c6 --reserve-memory 1g app" }
  - { at: 20s, docker: "service create --detach --name c7 --reserve-memory 1g app" }
  - { at: 60s, docker: "service create --detach --name p --replicas 6 nginx" }
until: 90s
expect:
  - { at: 5s, node: node-1, running: 1, because: "c1 to c3 lie one on each engine." }
  - { at: 5s, node: node-2, running: 1 }
  - { at: 5s, node: node-3, running: 1 }
  - { at: 9s, node: node-1, running: 2, because: "c1 to c4 lie as 2, 1, 1." }
  - { at: 19s, node: node-2, running: 2, because: "c1 to c6 lie as 2, 2, 2." }
  - at: 59s
    task: c7.1
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
  - { at: 90s, node: node-1, running: 4, because: "Without reservations the tasks are dealt out." }
  - { at: 90s, node: node-2, running: 4 }
  - { at: 90s, node: node-3, running: 4 }
