name: nothing-comes-back
about: A worker that hears nothing gets no connection to any manager, so no manager hears of it before the way back is open, and then at once.
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2 ] }
timeline:
  - { at: 10s, fault: { cut: [ [ m1, m2, m3 ], w1 ], one_way: true } }
  # One that wants to join gets as far.
  - { at: 20s, on: w2, docker: "swarm leave" }
  - { at: 30s, fault: { cut: [ [ m1, m2, m3 ], w2 ], one_way: true } }
  - { at: 31s, on: w2, id: join, docker: "swarm join --token worker-token m1:2377" }
  - { at: 40s, fault: { heal: [ [ m1, m2, m3 ], w2 ] } }
  - { at: 80s, fault: { heal: [ [ m1, m2, m3 ], w1 ] } }
until: 100s
expect:
  - { always: [ 29s, 80s ], node: w1, status: Down }
  - { always: [ 30s, 39s ], node: "w2#2", status: none }
  - { by: 50s, node: "w2#2", status: Ready }
  - { by: 95s, node: w1, status: Ready }
  - { command: join, succeeds: true }
