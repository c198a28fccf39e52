# A follower looks for the next leader for whoever joins through it, as it does for clients (spec control-plane 3.6).
name: joined-through-a-follower
about: The leader's engine dies, and a host joins through another manager before a new leader is elected.
cluster: { managers: 3, workers: [ w1, { name: guest, swarm: false } ] }
timeline:
  - { at: 5s, fault: { kill: manager-1 } }
  - { at: 6s, id: join, on: guest, docker: "swarm join --token worker-token manager-2:2377" }
until: 60s
expect:
  - { at: 60s, node: guest, status: Ready }
