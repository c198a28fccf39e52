name: gpu-jobs-wait
about: A generic resource is whatever the owner of a node says it is. The scheduler only counts it, by amount or by name.
seed: 34
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: big, generic: { gpu: 4 } } # an amount: nobody knows which of the four a task gets
    - { name: small, generic: { gpu: [ card0, card1 ] } } # named ones: each task is told which are its own
    - { name: none }
timeline:
  - { at: 0s, docker: "service create --detach --name train --replicas 4 --generic-resource gpu=2 trainer" }
  - { at: 5s, docker: "service ps --no-trunc train" }
  # A request for one card waits behind it, although no CPU and no memory is short.
  - { at: 10s, docker: "service create --detach --name infer --generic-resource gpu=1 server" }
  - { at: 20s, docker: "service scale --detach train=3" }
  - { at: 30s, docker: "service scale --detach train=2" }
  # One card for each from now on: adding a kind that is there replaces its amount. (Adding and removing it in one
  # command removes it, because docker's client removes last.)
  - { at: 60s, docker: "service update --detach --generic-resource-add gpu=1 train" }
  - { at: 90s, docker: "service scale --detach train=5" }
  # Nobody has this kind.
  - { at: 100s, docker: "service create --detach --name exotic --generic-resource tpu=1 trainer" }
until: 120s
expect:
  - { at: 9s, node: big, running: 2 }
  - { at: 9s, node: small, running: 1, because: "Two amounts of two fit on four, one on two names." }
  - { at: 9s, node: none, running: 0 }
  - at: 9s
    task: train.4
    state: Pending
    error: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)"
  - { at: 29s, service: infer, pending: 1, because: "The six GPUs are promised in pairs, and each pair is taken." }
  - at: 59s
    service: infer
    running: 1
    because: "A task of train is gone. Its GPUs are free when it has really ended, not when it is told to."
  - { at: 59s, service: train, running: 2 }
  - { at: 89s, service: train, running: 2, update: completed }
  - { at: 99s, service: train, running: 5, because: "Five times one and one for infer: all six GPUs are in use." }
  - at: 120s
    task: exotic.1
    state: Pending
    error: "insufficient resources on 3 nodes"
    because: "An unknown kind is no error, it is a resource that nobody has."
  - { always: [ 0s, 120s ], node: none, running: 0 }
