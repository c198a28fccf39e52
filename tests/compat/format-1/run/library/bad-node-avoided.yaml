name: bad-node-avoided
about: Five failures within five minutes put a node behind all others. It is never excluded, and soon forgiven.
seed: 18
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ { name: worker1 }, { name: worker2 } ]
images:
  # The disk of worker2 is broken: every task of this image ends there after half a second.
  app: { on: { worker2: { exit: { code: 1, after: 500ms } } } }
timeline:
  # One task more on worker1, so that the ranking prefers worker2.
  - { at: 0s, docker: "service create --name keep --constraint node.hostname==worker1 nginx" }
  - { at: 5s, docker: "service create --detach --name app app" }
  - { at: 60s, docker: "service ps app" }
  # The failures are older than five minutes by now.
  - { at: 400s, fault: { kill_task: app.1 } }
  # A new version of the service begins with a clean record, however recent the failures of the old one are.
  - { at: 480s, docker: "service update --force app" }
until: 500s
expect:
  - { at: 10s, task: app.1, node: worker2, because: "worker2 has fewer tasks." }
  - { always: [ 6s, 30s ], node: worker1, running: 1, because: "Failures below five do not matter at all." }
  - { by: 45s, task: app.1, state: Running, node: worker1, because: "The sixth attempt avoids the node that failed five." }
  - { always: [ 45s, 399s ], task: app.1, state: Running, node: worker1 }
  - { between: [ 400s, 407s ], task: app.1, node: worker2, because: "Five minutes later all is forgotten." }
  - { by: 445s, task: app.1, state: Running, node: worker1, because: "It takes five failures again." }
  - { between: [ 480s, 482s ], task: app.1, node: worker2, because: "The record belongs to a version of the service." }
  - { at: 500s, service: app, update: paused }
  - { always: [ 5s, 500s ], task: keep.1, node: worker1 }
