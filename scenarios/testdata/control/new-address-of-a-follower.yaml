# Spec control-plane 3.5: managers never learn the new address of a member. Once it is a member again, they have it.
name: new-address-of-a-follower
about: One of three managers comes back with another address, and is unreachable until it has been a worker for a while.
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 10s, fault: { crash: m3 } }
  - { at: 30s, fault: { restart: m3, ip: 10.9.0.3 } }
  - { at: 100s, docker: "node demote m3" }
  - { at: 150s, docker: "node promote m3" }
until: 190s
expect:
  - { at: 99s, node: m3, manager: Unreachable, because: "Its node is Down or Ready, depending on the manager that its agent has drawn." }
  - { at: 99s, cluster: { leader: [ m1, m2 ] } }
  - { at: 149s, node: m3, status: Ready, manager: none }
  - { at: 190s, node: m3, status: Ready, manager: Reachable }
