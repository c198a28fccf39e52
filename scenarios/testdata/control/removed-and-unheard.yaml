# Every member tells a removed manager about its removal, even if that only knows their old Raft ids (spec control-plane
# 3.4).
name: removed-and-unheard
about: A manager is demoted while it is cut off, and the others get new Raft ids before it comes back.
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 1s, fault: { cut: [ manager-3, all ] } }
  - { at: 25s, on: manager-2, docker: "node demote manager-3" }
  - { at: 40s, on: manager-1, docker: "node demote manager-2" }
  - { at: 90s, on: manager-2, docker: "swarm leave" }
  - { at: 110s, id: second, on: manager-2, docker: "swarm join --token manager-token manager-1:2377" }
  - { at: 130s, on: manager-2, docker: "node demote manager-1" }
  - { at: 190s, on: manager-1, docker: "swarm leave" }
  - { at: 210s, id: first, on: manager-1, docker: "swarm join --token manager-token manager-2:2377" }
  - { at: 240s, fault: { heal: [ manager-3, all ] } }
until: 430s
expect:
  - { command: second, succeeds: true }
  - { command: first, succeeds: true }
  - { at: 430s, node: manager-3, status: Ready, manager: none }
