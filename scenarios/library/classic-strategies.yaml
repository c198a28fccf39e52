name: classic-strategies
about: The binpack strategy of standalone Swarm, the predecessor of swarm mode. It fills one engine before it uses the next.
seed: 31
# Standalone Swarm had the strategies spread, binpack and random. This is binpack; classic-spread.yaml and
# classic-random.yaml have the same timeline with the other two. Only the ranking is that of standalone Swarm: filters,
# orchestrators and agents are those of swarm mode, which has a single strategy (spread-evenly.yaml).
cluster:
  managers: [ { name: m1, availability: drain } ]
  # Two GiB, plus the five percent by which standalone Swarm overcommitted.
  workers:
    - { name: node-1, cpus: 2, memory: 2150m }
    - { name: node-2, cpus: 2, memory: 2150m }
    - { name: node-3, cpus: 2, memory: 2150m }
  settings: { scheduler: classic-binpack }
timeline:
  # The weight of an engine is the share of its memory that would be reserved including the new task (plus 100 for the
  # CPU, which is not reserved here). Binpack takes the engine with the highest weight that still has room.
  - { at: 0s, docker: "service create --detach --name c1 --reserve-memory 1g app" }
  - { at: 2s, docker: "service create --detach --name c2 --reserve-memory 1g app" }
  - { at: 4s, docker: "service create --detach --name c3 --reserve-memory 1g app" }
  - { at: 6s, docker: "service create --detach --name c4 --reserve-memory 1g app" }
  - { at: 10s, docker: "service create --detach --name c5 --reserve-memory 1g app" }
  - { at: 12s, docker: "service create --detach --name c6 --reserve-memory 1g app" }
  - { at: 20s, docker: "service create --detach --name c7 --reserve-memory 1g app" }
  # Without reservations, all weights are equal, and binpack takes the engine with the most tasks.
  - { at: 60s, docker: "service create --detach --name p --replicas 6 nginx" }
  - { at: 90s, fault: { crash: { host_of: c1.1 } } }
until: 130s
expect:
  # Which of the empty engines is filled first is a tie.
  - { at: 9s, service: c4, running: 1 }
  - { never: [ 8s, 9s ], node: node-1, running: 1, because: "c1 to c4 are distributed as 2, 2, 0: an empty engine still has room for a big task." }
  - { never: [ 8s, 9s ], node: node-2, running: 1 }
  - { never: [ 8s, 9s ], node: node-3, running: 1 }
  - { at: 19s, node: node-3, running: 2, because: "c1 to c6 are distributed as 2, 2, 2." }
  - at: 59s
    task: c7.1
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
    because: "Standalone Swarm rejected such a task; in swarm mode, it stays pending."
  - { at: 89s, service: p, running: 6 }
  - { never: [ 62s, 89s ], node: node-1, running: { min: 3, max: 7 }, because: "Without reservations, binpack puts all six tasks on one engine." }
  - { never: [ 62s, 89s ], node: node-2, running: { min: 3, max: 7 } }
  - { never: [ 62s, 89s ], node: node-3, running: { min: 3, max: 7 } }
  - at: 130s
    task: c7.1
    error: "insufficient resources on 2 nodes"
    because: "Standalone Swarm would do nothing. Swarm mode tries to replace the lost tasks, but has no more room for them than for c7."
  - { at: 130s, service: c1, pending: 1 }
  - { at: 130s, service: c2, pending: 1, because: "It was on the same engine." }
