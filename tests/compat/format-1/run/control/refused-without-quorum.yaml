# Who waits for the store's lock is refused as ever; only what would have been written is lost (spec control-plane 4).
name: refused-without-quorum
about: A leader without a quorum has a write under way. Others wait behind it until it steps down.
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 1s, docker: "service create --detach --name web nginx" }
  - { at: 10s, fault: { cut: [ manager-1, [ manager-2, manager-3 ] ] } }
  - { at: 12s, id: first, on: manager-1, docker: "service create --detach --name api nginx" }
  - { at: 13s, id: alive, on: manager-1, docker: "node rm worker-1" }
  - { at: 13s, id: taken, on: manager-1, docker: "service create --detach --name web nginx" }
  - { at: 13s, id: manager, on: manager-1, docker: "node rm --force manager-2" }
  - { at: 13s, id: late, on: manager-1, docker: "service scale --detach web=2" }
until: 40s
expect:
  - { command: first, fails: "node lost leader status" }
  - { command: alive, fails: "is not down and can't be removed" }
  - { command: taken, fails: "AlreadyExists" }
  - { command: manager, fails: "is a cluster manager and is a member of the raft cluster" }
  - { command: late, fails: "node lost leader status" }
