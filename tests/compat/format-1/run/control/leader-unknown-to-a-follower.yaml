# MGR-043: who hears from a member that it does not know, has another one tell where to answer.
name: leader-unknown-to-a-follower
about: A manager was away while two others joined, and one of these leads when it comes back. It catches up all the same.
seed: 17
cluster:
  managers: [ m1, m2, m3, { name: m4, swarm: false }, { name: m5, swarm: false } ]
timeline:
  - { at: 5s, fault: { crash: m3 } }
  - { at: 10s, on: m4, docker: "swarm join --token manager-token m1:2377" }
  - { at: 15s, on: m5, docker: "swarm join --token manager-token m1:2377" }
  - { at: 30s, fault: { crash: m1 } }
  - { at: 70s, fault: { restart: m3 } }
  - { at: 90s, id: look, on: m3, docker: "node ls" }
until: 100s
expect:
  - { command: look, prints: "m5" }
  - { at: 100s, node: m3, status: Ready, manager: Reachable }
