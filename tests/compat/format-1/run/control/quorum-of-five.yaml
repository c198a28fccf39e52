# MGR-008: with three of five lost nobody can decide; the third that returns makes a majority.
name: quorum-of-five
seed: 1
cluster: { managers: 5, workers: 1 }
timeline:
  - { at: 30s, fault: { kill: [ manager-1, manager-2, manager-3 ] } }
  - { at: 35s, fault: { restart: manager-3 } }
  - { at: 150s, id: value, on: manager-4, docker: "service create --name web nginx" }
until: 160s
expect:
  - { between: [ 35s, 140s ], cluster: { leader: [ manager-3, manager-4, manager-5 ] } }
  - { command: value, succeeds: true }
