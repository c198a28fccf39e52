# MGR-018: a manager that joins must be reachable from the leader, also if it reaches another manager itself.
name: advertised-address
seed: 1
cluster: { managers: 3, workers: [ { name: guest, swarm: false } ] }
timeline:
  - { at: 5s, fault: { cut: [ manager-1, guest ], one_way: true } }
  - { at: 10s, id: join, on: guest, docker: "swarm join --token manager-token manager-2:2377" }
until: 40s
expect:
  - { command: join, fails: "could not connect to prospective new cluster member using its advertised address" }
  - { always: [ 11s, 40s ], node: guest, manager: none }
