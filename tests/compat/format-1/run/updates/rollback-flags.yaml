# --rollback-*: the block of the spec that is returned to counts.
name: rollback-flags
cluster: { managers: [ { name: m1, availability: drain } ], workers: 3 }
timeline:
  - { at: 0s, docker: "service create --detach --name slow --replicas 4 --rollback-delay 5s --rollback-monitor 2s app:1" }
  - { at: 0s, docker: "service create --detach --name fast --replicas 4 --rollback-parallelism 0 --rollback-order start-first app:1" }
  - { at: 10s, docker: "service update --detach --update-parallelism 0 --image app:2 slow" }
  - { at: 10s, docker: "service update --detach --update-parallelism 0 --image app:2 fast" }
  - { at: 30s, docker: "service rollback --detach slow" }
  - { at: 30s, docker: "service update --detach --rollback fast" }
until: 90s
expect:
  - { at: 29s, service: slow, update: completed, running: 4 }
  - { always: [ 30s, 90s ], service: slow, running: { min: 3 } }
  # Four slots of 1.8 s with pauses of 5 s, then 6 s.
  - { between: [ 62s, 65s ], service: slow, update: rollback_completed }
  - { always: [ 30s, 90s ], service: fast, running: { min: 4 } }
  - { between: [ 35s, 37s ], service: fast, update: rollback_completed }
