# A frozen engine answers its clients when it goes on, and does nothing for them before.
name: frozen-engine
seed: 1
cluster: { managers: 3, workers: [ w1 ] }
timeline:
  - { at: 10s, fault: { freeze: [ manager-1, w1 ], for: 30s } }
  - { at: 12s, id: force, on: manager-1, docker: "swarm init --force-new-cluster" }
  - { at: 15s, id: leave, on: w1, docker: "swarm leave" }
until: 60s
expect:
  - { never: [ 15s, 39s ], command: leave, succeeds: true }
  - { command: leave, succeeds: true }
  - { command: force, succeeds: true }
  - { sometimes: [ 35s, 39s ], cluster: { leader: [ manager-2, manager-3 ] } }
