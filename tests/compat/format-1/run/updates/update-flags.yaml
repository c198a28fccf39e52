# --update-*: how many slots at a time, in which order, how long between them and how long they are watched.
name: update-flags
cluster: { managers: [ { name: m1, availability: drain } ], workers: 3 }
images:
  "app:bad": { exit: { code: 1, after: 500ms } }
timeline:
  - { at: 0s, docker: "service create --detach --name two --replicas 6 --update-parallelism 2 --update-delay 4s --update-monitor 3s app:1" }
  - { at: 0s, docker: "service create --detach --name all --replicas 6 --update-parallelism 0 --update-order start-first app:1" }
  - { at: 0s, docker: "service create --detach --name goes-on --replicas 4 --update-failure-action continue --restart-delay 60s app:1" }
  - { at: 0s, docker: "service create --detach --name tolerant --replicas 4 --update-max-failure-ratio 0.25 --restart-delay 60s app:1" }
  - { at: 10s, docker: "service update --detach --image app:2 two" }
  - { at: 10s, docker: "service update --detach --image app:2 all" }
  - { at: 10s, docker: "service update --detach --image app:bad goes-on" }
  - { at: 10s, docker: "service update --detach --image app:bad tolerant" }
until: 60s
expect:
  - { at: 9s, service: two, running: 6 }
  - { always: [ 10s, 60s ], service: two, running: { min: 4 } }
  - { sometimes: [ 10s, 13s ], service: two, running: 4 }
  # Three slots for each of two workers, 1.8 s and 4 s each; a delay above the monitor is watched a second longer.
  - { between: [ 31s, 34s ], service: two, update: completed }
  - { always: [ 0.9s, 60s ], service: all, running: { min: 6 } }
  - { sometimes: [ 10s, 12s ], service: all, tasks: 12 }
  - { at: 30s, service: goes-on, running: 0 }
  - { by: 35s, service: goes-on, update: completed }
  - { at: 60s, service: tolerant, update: paused }
  - { at: 60s, service: tolerant, running: { min: 1, max: 2 } }
