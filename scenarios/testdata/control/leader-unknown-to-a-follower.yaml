# MGR-043: a manager that receives messages from an unknown member asks another one for its address.
name: leader-unknown-to-a-follower
about: A manager is down while two others join, and one of these is the leader when it comes back. It still catches up.
seed: 17
cluster:
  managers: [ m1, m2, m3, { name: m4, swarm: false }, { name: m5, swarm: false } ]
timeline:
  - { at: 5s, fault: { crash: m3 } }
  - { at: 10s, on: m4, docker: "swarm join --token manager-token m1:2377" }
  - { at: 15s, on: m5, docker: "swarm join --token manager-token m1:2377" }
  - { at: 30s, fault: { crash: m1 } }
  - { at: 70s, fault: { restart: m3 } }
  - { at: 240s, id: look, on: m3, docker: "node ls" }
until: 250s
expect:
  - { command: look, prints: "m5" }
  - { at: 250s, node: m3, status: Ready, manager: Reachable }
