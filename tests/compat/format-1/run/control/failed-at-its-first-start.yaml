name: failed-at-its-first-start
about: A node whose manager cannot join Raft tries again and again. Once its engine is started anew, the first failure is the last one, until the engine is started again.
cluster: { managers: 3, workers: [ w1, w2 ] }
timeline:
  - { at: 4s, fault: { block: [ all, w1 ], port: 2377, one_way: true } }
  - { at: 5s, docker: "node promote w1" }
  - { at: 30s, fault: { stop: w1 } }
  - { at: 35s, fault: { restart: w1 } }
  - { at: 60s, fault: { heal: [ all, w1 ] } }
  - { at: 150s, id: stuck, on: w1, docker: "info" }
  - { at: 160s, fault: { stop: w1 } }
  - { at: 165s, fault: { restart: w1 } }
until: 190s
expect:
  - { command: stuck, prints: "Swarm: error" }
  - { at: 159s, node: w1, status: Down }
  - { at: 190s, node: w1, status: Ready, manager: Reachable }
