name: hand-over-that-fails
about: The leader is demoted while the manager that it wants to hand over to is cut off. It goes on leading, lets others join meanwhile, and hands over when it has noticed who can be reached.
cluster:
  managers: [ m1, m2, m3, m4, m5, { name: m6, swarm: false } ]
timeline:
  - { at: 10s, fault: { cut: [ m2, all ] } }
  - { at: 10.3s, on: m1, docker: "node demote m1" }
  - { at: 22s, id: join, on: m6, docker: "swarm join --token manager-token m1:2377" }
until: 80s
expect:
  - { always: [ 11s, 35s ], cluster: { leader: m1 } }
  - { by: 23s, command: join, succeeds: true }
  - { at: 80s, node: m1, manager: none }
  - { at: 80s, node: m6, manager: Reachable }
  - { always: [ 45s, 80s ], cluster: { leader: [ m3, m4, m5, m6 ] } }
