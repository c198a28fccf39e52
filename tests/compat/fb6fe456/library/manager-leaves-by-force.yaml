# A forced leave only affects the host: the others still count it as a member. Demote it first.
# CLU-031, CLU-032
name: manager-leaves-by-force
about: A manager leaves by force but still counts for the majority. Only a demotion removes it from the members.
seed: 10
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 30s, id: polite, on: m3, docker: "swarm leave" }
  - { at: 35s, id: force, on: m3, docker: "swarm leave --force" }
  - { at: 60s, id: list, docker: "node ls" }
  - { at: 61s, id: remove, docker: "node rm m3" }
  - { at: 62s, id: remove-force, docker: "node rm --force m3" }
  - { at: 70s, id: demote, docker: "node demote m3" }
  - { at: 80s, id: finally, docker: "node rm m3" }
until: 90s
expect:
  - { command: polite, fails: "You are attempting to leave the swarm on a node that is participating as a manager. The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message." }
  - { command: force, prints: "Node left the swarm." }
  - { by: 38.5s, node: m3, manager: unreachable, because: "It is still a member and counts for the majority." }
  - { between: [ 44s, 52s ], node: m3, status: Down }
  - { command: list, prints: "m3         Down      Active         Unreachable" }
  - { command: remove, fails: "is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal" }
  - { command: remove-force, fails: "is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal" }
  - { command: demote, prints: "Manager m3 demoted in the swarm." }
  - { by: 71s, node: m3, manager: none }
  - { command: finally, succeeds: true }
  - { at: 90s, node: m3, status: none }
