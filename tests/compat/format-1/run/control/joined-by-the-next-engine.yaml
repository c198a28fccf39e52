name: joined-by-the-next-engine
about: An engine that ends before its host has a certificate forgets that it was joining. One that has it goes on, and a manager asks for its place in Raft again.
cluster: { managers: 3, workers: [ { name: failed, swarm: false }, { name: midway, swarm: false }, { name: early, swarm: false } ] }
timeline:
  - { at: 5s, fault: { crash: [ manager-1, manager-2 ] } }
  - { at: 50s, on: midway, docker: "swarm join --token worker-token manager-1" }
  - { at: 50s, on: failed, docker: "swarm join --token worker-token manager-1" }
  - { at: 55s, fault: { kill: midway } }
  - { at: 60s, fault: { restart: [ manager-1, manager-2 ] } }
  - { at: 65s, fault: { restart: midway } }
  - { at: 85s, id: midway, on: midway, docker: "swarm join --token worker-token manager-1" }
  - { at: 100s, on: early, docker: "swarm join --token manager-token manager-1" }
  - { at: 100.08s, fault: { stop: early } }
  - { at: 105s, fault: { restart: early } }
until: 130s
expect:
  - { command: midway, succeeds: true }
  - { at: 130s, node: early, status: Ready, manager: Reachable }
