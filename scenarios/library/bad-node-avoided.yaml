name: bad-node-avoided
about: After five failures within five minutes, the scheduler prefers all other nodes. The node is never excluded, and the failures soon expire.
seed: 18
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ { name: worker1 }, { name: worker2 } ]
images:
  # The disk of worker2 is broken: every task of this image ends there after half a second.
  app: { on: { worker2: { exit: { code: 1, after: 500ms } } } }
timeline:
  # One more task on worker1, so that the scheduler prefers worker2.
  - { at: 0s, docker: "service create --name keep --constraint node.hostname==worker1 nginx" }
  - { at: 5s, docker: "service create --detach --name app app" }
  - { at: 60s, docker: "service ps app" }
  # The failures are older than five minutes by now.
  - { at: 400s, fault: { kill_task: app.1 } }
  # A new version of the service starts without failures, however recent those of the old version are.
  - { at: 480s, docker: "service update --force app" }
until: 500s
expect:
  - { at: 10s, task: app.1, node: worker2, because: "worker2 has fewer tasks." }
  - { always: [ 6s, 30s ], node: worker1, running: 1, because: "Fewer than five failures have no effect." }
  - { by: 45s, task: app.1, state: Running, node: worker1, because: "The sixth attempt avoids the node with five failures." }
  - { always: [ 45s, 399s ], task: app.1, state: Running, node: worker1 }
  - { between: [ 400s, 407s ], task: app.1, node: worker2, because: "After five minutes, the failures have expired." }
  - { by: 445s, task: app.1, state: Running, node: worker1, because: "It takes five failures again." }
  - { between: [ 480s, 482s ], task: app.1, node: worker2, because: "Failures are counted per version of the service." }
  - { at: 500s, service: app, update: paused }
  - { always: [ 5s, 500s ], task: keep.1, node: worker1 }
  - { sometimes: [ 495s, 500s ], service: app, running: 0, because: "The new version has not failed five times yet." }
