# MGR-014: a cluster that was down as a whole elects a leader and knows what it knew.
name: all-managers-restart
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, docker: "service create --name old nginx" }
  - { at: 60s, fault: { kill: [ manager-1, manager-2, manager-3 ] } }
  - { at: 65s, fault: { restart: manager-1 } }
  - { at: 66s, fault: { restart: manager-2 } }
  - { at: 67s, fault: { restart: manager-3 } }
  - { at: 160s, id: known, docker: "service inspect old" }
  - { at: 161s, id: new, docker: "service create --name new nginx" }
until: 170s
expect:
  - { between: [ 66s, 150s ], cluster: { leader: [ manager-1, manager-2, manager-3 ] } }
  - { command: known, succeeds: true }
  - { command: new, succeeds: true }
