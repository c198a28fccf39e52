name: classic-strategies
about: What binpack did in standalone Swarm, the product before swarm mode. It fills one engine before it takes the next.
seed: 31
# Standalone Swarm had spread, binpack and random. This is binpack; classic-spread.yaml and classic-random.yaml are the
# same day with the other two. Only the ranking is that of the old product: filters, orchestrators and agents stay
# those of swarm mode, which has one strategy (spread-evenly.yaml) and no option to change it.
cluster:
  managers: [ { name: m1, availability: drain } ]
  # Two GiB and the five per cent that standalone Swarm over-committed.
  workers:
    - { name: node-1, cpus: 2, memory: 2150m }
    - { name: node-2, cpus: 2, memory: 2150m }
    - { name: node-3, cpus: 2, memory: 2150m }
  settings: { scheduler: classic-binpack }
timeline:
  # The weight of an engine is the share of its memory that would be reserved with the task on it (plus 100 for the CPU,
  # which is not asked for). Binpack takes the heaviest that still has room.
  - { at: 0s, docker: "service create --detach --name c1 --reserve-memory 1g app" }
  - { at: 2s, docker: "service create --detach --name c2 --reserve-memory 1g app" }
  - { at: 4s, docker: "service create --detach --name c3 --reserve-memory 1g app" }
  - { at: 6s, docker: "service create --detach --name c4 --reserve-memory 1g app" }
  - { at: 10s, docker: "service create --detach --name c5 --reserve-memory 1g app" }
  - { at: 12s, docker: "service create --detach --name c6 --reserve-memory 1g app" }
  - { at: 20s, docker: "service create --detach --name c7 --reserve-memory 1g app" }
  # Without reservations all weights are equal, and the number of tasks decides: the more the better.
  - { at: 60s, docker: "service create --detach --name p --replicas 6 nginx" }
  - { at: 90s, fault: { crash: node-2 } }
until: 130s
expect:
  - { at: 9s, node: node-1, running: 2, because: "c1 to c4 lie as 2, 2, 0." }
  - { at: 9s, node: node-2, running: 2 }
  - { at: 9s, node: node-3, running: 0, because: "An engine that is left empty has room for something big." }
  - { at: 19s, node: node-3, running: 2, because: "c1 to c6 lie as 2, 2, 2." }
  - at: 59s
    task: c7.1
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
    because: "Standalone Swarm refused it; swarm mode remembers it."
  - { at: 89s, node: node-1, running: 8, because: "Binpack without reservations puts everything on one engine." }
  - at: 130s
    service: c3
    pending: 1
    because: "Standalone Swarm would leave it at that. Swarm mode wants to replace it, and there is no room."
