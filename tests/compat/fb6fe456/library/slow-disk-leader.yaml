name: slow-disk-leader
about: The disk of the leader is slow. A small delay only slows down writes; a long one makes the followers elect a new leader.
seed: 20
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 60s, fault: { slow_disk: m1, by: 300ms } }
  - { at: 65s, id: slow, docker: "service scale --detach web=6" }
  - { at: 120s, fault: { slow_disk: m1, by: 60s } }
  - { at: 121s, id: stuck, on: m1, docker: "service scale --detach web=9" }
  - { at: 200s, id: other, on: m2, docker: "service scale --detach web=4" }
until: 240s
expect:
  - { command: slow, succeeds: true }
  - { by: 75s, service: web, running: 6 }
  - { always: [ 0s, 121s ], cluster: { leader: m1 }, because: "Heartbeats are still sent in time." }
  - { command: stuck, fails: "context deadline exceeded", because: "The leader sends nothing until the entry is on its own disk." }
  - { by: 195s, cluster: { leader: [ m2, m3 ] } }
  - { command: other, succeeds: true }
  - { at: 240s, service: web, running: 4 }
