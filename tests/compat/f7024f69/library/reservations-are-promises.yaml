name: reservations-are-promises
about: The scheduler only counts reservations. It never looks at the actual usage of containers.
seed: 15
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, availability: drain } ]
  workers:
    - { name: worker1, cpus: 2, memory: 4g }
    - { name: worker2, cpus: 2, memory: 4g }
    - { name: worker3, cpus: 2, memory: 4g }
timeline:
  # Three workers with 4 GiB each have room for twelve reservations of 1 GiB, not fourteen.
  - { at: 0s, docker: "service create --detach --name cache --replicas 14 --reserve-memory 1g redis" }
  - { at: 10s, id: tasks, docker: "service ps --no-trunc -f desired-state=running cache" }
  - { at: 20s, docker: "service scale cache=12" }
  # Start-first needs room for a thirteenth task while the old one still holds its reservation.
  - { at: 30s, docker: "service update --detach --update-order start-first --image redis:8 cache" }
  - { at: 90s, docker: "service update --detach --update-order stop-first --image redis:8.2 cache" }
  - { at: 150s, docker: "service rm cache" }
  # Limits are enforced by the kernel of the node. The scheduler only reads reservations, so all thirty tasks are
  # placed; if they do not fit into the real memory, the kernel kills them with exit code 137.
  - { at: 180s, docker: "service create --name greedy --replicas 30 --limit-memory 1g leaky" }
until: 200s
expect:
  - { at: 19s, service: cache, running: 12, pending: 2 }
  - { at: 19s, node: worker1, running: 4 }
  - { at: 19s, node: worker2, running: 4 }
  - { at: 19s, node: worker3, running: 4 }
  - { command: tasks, prints: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)" }
  - at: 29s
    service: cache
    running: 12
    pending: 0
    because: "Scaling down removes tasks that are not running first."
  - { always: [ 31s, 89s ], service: cache, running: 12, update: updating }
  - at: 89s
    service: cache
    pending: 1
    because: "A start-first update waits forever, because the old task only releases its reservation afterwards."
  - at: 149s
    service: cache
    running: 12
    update: completed
    because: "Stop-first needs no extra room: each new task replaces a stopped one."
  - { at: 200s, service: greedy, running: 30, because: "Limits are not counted." }
  - { at: 200s, node: worker1, running: 10 }
  - { at: 200s, node: worker2, running: 10 }
  - { at: 200s, node: worker3, running: 10 }
