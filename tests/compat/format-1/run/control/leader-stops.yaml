# MGR-002: another manager leads, and what it is told reaches both; the one that stopped stays a member.
name: leader-stops
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, fault: { stop: manager-1 } }
  - { at: 100s, id: value, on: manager-2, docker: "service create --name web nginx" }
  - { at: 110s, id: list, on: manager-3, docker: "service inspect web" }
until: 120s
expect:
  - { between: [ 35s, 90s ], cluster: { leader: [ manager-2, manager-3 ] } }
  - { command: value, succeeds: true }
  - { command: list, succeeds: true }
  - { at: 120s, node: manager-1, manager: unreachable }
