name: asymmetric-partition
about: Messages only pass in one direction. A follower that receives nothing cannot win an election, and a leader that receives nothing steps down.
seed: 19
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { cut: [ all, m3 ], one_way: true } }
  - { at: 150s, fault: { heal: [ all, m3 ], one_way: true } }
  - { at: 260s, id: whole, docker: "service scale --detach web=7" }
  - { at: 300s, note: "Now the first manager hears nothing. It may lead at this moment or not." }
  - { at: 300s, fault: { cut: [ all, m1 ], one_way: true } }
until: 420s
expect:
  - { always: [ 0s, 149s ], cluster: { leader: m1 }, because: "Voters connect back to a candidate first, and these connections fail." }
  - { sometimes: [ 150s, 175s ], cluster: { leader: none }, because: "It answers the first heartbeat that it receives with its higher term." }
  - { by: 259s, cluster: { leader: [ m1, m2, m3 ], ready: 6 } }
  - { command: whole, succeeds: true }
  - { at: 299s, service: web, running: 7 }
  - { by: 400s, cluster: { leader: [ m2, m3 ] }, because: "A leader without answers steps down within 20 s, and the others elect a new one." }
  - { always: [ 3s, 149s ], service: web, running: 6 }
