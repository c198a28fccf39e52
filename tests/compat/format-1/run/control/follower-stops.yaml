# MGR-003: the leader stays, and changes go on with two of three.
name: follower-stops
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, fault: { stop: manager-3 } }
  - { at: 40s, id: value, docker: "service create --name web nginx" }
  - { at: 41s, id: list, on: manager-2, docker: "service inspect web" }
until: 60s
expect:
  - { always: [ 0s, 60s ], cluster: { leader: manager-1 } }
  - { command: value, succeeds: true }
  - { command: list, succeeds: true }
  - { at: 60s, node: manager-3, manager: unreachable }
