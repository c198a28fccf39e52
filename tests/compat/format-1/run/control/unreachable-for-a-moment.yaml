# MGR-017: with two managers changes wait for the one that cannot be reached, and go on when it can.
name: unreachable-for-a-moment
seed: 1
cluster: { managers: 2, workers: 1 }
timeline:
  - { at: 30s, fault: { cut: [ manager-2, default ], for: 5s } }
  - { at: 31s, id: value, docker: "service create --name web nginx" }
  - { at: 60s, id: list, on: manager-2, docker: "service inspect web" }
until: 65s
expect:
  - { always: [ 0s, 65s ], cluster: { leader: manager-1 } }
  - { command: value, succeeds: true }
  - { command: list, succeeds: true }
