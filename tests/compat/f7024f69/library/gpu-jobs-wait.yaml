name: gpu-jobs-wait
about: The operator of a node defines its generic resources. The scheduler only counts them, by amount or by name.
seed: 34
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: big, generic: { gpu: 4 } } # an amount: it is unknown which of the four a task gets
    - { name: small, generic: { gpu: [ card0, card1 ] } } # named resources: each task knows which ones it has
    - { name: none }
timeline:
  - { at: 0s, docker: "service create --detach --name train --replicas 4 --generic-resource gpu=2 trainer" }
  - { at: 5s, id: tasks, docker: "service ps --no-trunc train" }
  # A service that needs one card waits, although there is enough CPU and memory.
  - { at: 10s, docker: "service create --detach --name infer --generic-resource gpu=1 server" }
  - { at: 20s, docker: "service scale --detach train=3" }
  - { at: 30s, docker: "service scale --detach train=2" }
  # From now on, each task needs one card: adding an existing kind replaces its amount. (Adding and removing it in one
  # command removes it, because docker's client applies removals last.)
  - { at: 60s, docker: "service update --detach --generic-resource-add gpu=1 train" }
  - { at: 90s, docker: "service scale --detach train=5" }
  # No node has this kind.
  - { at: 100s, docker: "service create --detach --name exotic --generic-resource tpu=1 trainer" }
until: 120s
expect:
  - { at: 9s, node: big, running: 2 }
  - { at: 9s, node: small, running: 1, because: "Two tasks with two cards each fit on the node with four, one on the node with two." }
  - { at: 9s, node: none, running: 0 }
  - { at: 9s, service: train, running: 3, pending: 1 }
  - { command: tasks, prints: "no suitable node (insufficient resources on 3 nodes; 1 node not available for new tasks)" }
  - { at: 29s, service: infer, pending: 1, because: "All six GPUs are reserved in pairs." }
  - at: 59s
    service: infer
    running: 1
    because: "One task of train is gone. Its GPUs are free once it has ended, not when it is told to stop."
  - { at: 59s, service: train, running: 2 }
  - { at: 89s, service: train, running: 2, update: completed }
  - { at: 99s, service: train, running: 5, because: "Five tasks of train and one of infer use all six GPUs." }
  - at: 120s
    task: exotic.1
    state: Pending
    error: "insufficient resources on 3 nodes"
    because: "An unknown kind is not an error: no node has such a resource."
  - { always: [ 0s, 120s ], node: none, running: 0 }
