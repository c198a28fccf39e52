# The way out of a host closes between the first and the second step of its join: what it has given up by the time the
# way opens again makes no nodes (spec control-plane 8.3).
name: join-through-a-gap
seed: 3
cluster: { managers: 3, workers: [ w1, { name: n6, swarm: false } ], settings: { latency: 1ms } }
timeline:
  - { at: 2000ms, id: join, on: n6, docker: "swarm join --token worker-token manager-1:2377" }
  - { at: 2002ms, fault: { cut: [ n6, all ], one_way: true, for: 20100ms } }
until: 60s
expect:
  - { command: join, fails: "Timeout was reached before node joined" }
  - { by: 30s, node: n6, status: Ready }
  - { at: 60s, node: "n6#2", status: none }
