# Hosts that boot one by one end up less balanced than hosts that boot together: the first Ready nodes get all missing
# tasks, and nothing moves back.
name: staggered-boot
about: After a power cut, the hosts boot one by one, 20 s apart. The first ones get all tasks and keep them.
seed: 16
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  - at: 1s
    docker:
      - "service create --name web --replicas 12 app"
      - "service create --name api --replicas 12 app"
      - "service create --name db --replicas 6 app"
  - { at: 60s, fault: { crash: [ m1, m2, m3, w1, w2, w3 ] } }
  - { at: 120s, fault: { restart: m1 } }
  - { at: 140s, fault: { restart: m2 } }
  - { at: 160s, fault: { restart: m3 } }
  - { at: 180s, fault: { restart: w1 } }
  - { at: 200s, fault: { restart: w2 } }
  - { at: 220s, fault: { restart: w3 } }
until: 340s
expect:
  - { at: 59s, node: m1, running: 5 }
  - { at: 59s, node: w3, running: 5 }
  - { always: [ 120s, 140s ], cluster: { leader: none }, because: "One of three managers is not a majority." }
  - { between: [ 140s, 210s ], cluster: { leader: [ m1, m2, m3 ] } }
  - { between: [ 215s, 270s ], node: w3, status: Ready }
  - { by: 300s, service: web, running: 12 }
  - { by: 300s, service: api, running: 12 }
  - { by: 300s, service: db, running: 6 }
  - { sometimes: [ 167s, 240s ], node: w3, status: Down, because: "27 to 33 s after the election, missing nodes are marked as Down." }
  - { at: 340s, node: w3, status: Ready, running: 0, because: "It returned last, and nothing moves back." }
  - { at: 340s, cluster: { ready: 6 } }
