# A join that begins its fifth attempt after the healing is not kept waiting by the four that were given up.
name: join-after-the-healing
seed: 3
cluster: { managers: 3, workers: [ w1, { name: n6, swarm: false } ] }
timeline:
  - { at: 1s, fault: { cut: [ n6, all ], for: 28s } }
  - { at: 2s, id: join, on: n6, docker: "swarm join --token worker-token manager-1:2377" }
until: 50s
expect:
  - { command: join, fails: "Timeout was reached before node joined" }
  - { by: 31s, node: n6, status: Ready }
