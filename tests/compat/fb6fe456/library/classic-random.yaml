name: classic-random
about: The random strategy of standalone Swarm. It picks any engine that passes the filters; the seed decides which.
seed: 33
# The same timeline as in classic-strategies.yaml. Try --seed 1, --seed 2 and so on to see different results.
# Unlike the original, this random strategy respects reservations, because the filters of swarm mode still apply.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: node-1, cpus: 2, memory: 2150m }
    - { name: node-2, cpus: 2, memory: 2150m }
    - { name: node-3, cpus: 2, memory: 2150m }
  settings: { scheduler: classic-random }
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
  - { always: [ 0s, 59s ], node: node-1, running: { max: 2 }, because: "A full engine is never picked." }
  - { always: [ 0s, 59s ], node: node-2, running: { max: 2 } }
  - { always: [ 0s, 59s ], node: node-3, running: { max: 2 } }
  - { at: 19s, node: node-1, running: 2, because: "Six tasks only fit in one way, whatever the seed." }
  - at: 59s
    task: c7.1
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
  - { at: 90s, service: p, running: 6, because: "The seed decides where the six tasks without reservations run." }
