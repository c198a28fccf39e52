name: classic-spread
about: The spread strategy of standalone Swarm. It picks the emptiest engine by its share of reserved resources, not by its number of tasks.
seed: 32
# The same timeline as in classic-strategies.yaml. Swarm mode has a different rule: it counts the tasks of the service.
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
  - { at: 5s, node: node-1, running: 1, because: "c1 to c3 run on one engine each." }
  - { at: 5s, node: node-2, running: 1 }
  - { at: 5s, node: node-3, running: 1 }
  - { at: 9s, service: c4, running: 1, because: "It joins any of them, as all are equally full." }
  - { at: 19s, node: node-2, running: 2, because: "c1 to c6 are distributed as 2, 2, 2." }
  - at: 59s
    task: c7.1
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
  - { at: 90s, node: node-1, running: 4, because: "Without reservations, the tasks are distributed evenly." }
  - { at: 90s, node: node-2, running: 4 }
  - { at: 90s, node: node-3, running: 4 }
