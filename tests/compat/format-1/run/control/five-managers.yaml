# NODE-008: who leads and who can be reached, through stops and restarts of managers.
name: five-managers
seed: 1
cluster: { managers: 5, workers: 1 }
timeline:
  - { at: 30s, fault: { kill: [ manager-4, manager-5 ] } }
  - { at: 60s, fault: { restart: [ manager-4, manager-5 ] } }
  - { at: 100s, fault: { kill: manager-1 } }
  - { at: 200s, fault: { restart: manager-1 } }
  - { at: 260s, id: leave, docker: "node demote manager-5" }
  - { at: 280s, id: value, docker: "service create --name web nginx" }
until: 300s
expect:
  - { at: 29s, node: manager-1, manager: leader }
  - { at: 29s, node: manager-5, manager: reachable }
  - { at: 32s, node: manager-4, manager: unreachable }
  - { at: 32s, node: manager-5, manager: unreachable }
  - { by: 75s, node: manager-4, manager: reachable }
  - { by: 75s, node: manager-5, manager: reachable }
  - { at: 199s, cluster: { leader: [ manager-2, manager-3, manager-4, manager-5 ] } }
  - { at: 199s, node: manager-1, manager: unreachable }
  - { by: 220s, node: manager-1, manager: reachable }
  - { always: [ 200s, 259s ], cluster: { leader: [ manager-2, manager-3, manager-4, manager-5 ] } }
  - { command: leave, succeeds: true }
  - { by: 261s, node: manager-5, manager: none }
  - { command: value, succeeds: true }
