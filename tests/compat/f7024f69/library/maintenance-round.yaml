# Rolling maintenance pushes the tasks from node to node and leaves the last node empty. Finish with a forced update,
# in the order that users notice least.
name: maintenance-round
about: Four workers are drained one by one. The last one ends up empty, and a forced update balances the tasks again.
seed: 13
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, w2, w3, w4 ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 8 --publish 8080:80 nginx" }
  - { at: 20s, docker: "node update --availability drain w1" }
  - { at: 80s, docker: "node update --availability active w1" }
  - { at: 90s, docker: "node update --availability drain w2" }
  - { at: 150s, docker: "node update --availability active w2" }
  - { at: 160s, docker: "node update --availability drain w3" }
  - { at: 220s, docker: "node update --availability active w3" }
  - { at: 230s, docker: "node update --availability drain w4" }
  - { at: 290s, docker: "node update --availability active w4" }
  - { at: 320s, docker: "service update --force web" }
until: 400s
expect:
  # After each step, the drained node is empty, and the others have 3, 3 and 2 tasks. A tie decides which has only two.
  - { at: 19s, node: w1, running: 2 }
  - { at: 19s, node: w4, running: 2 }
  - { always: [ 25s, 89s ], node: w1, running: 0, because: "It stays empty after it becomes active again." }
  - { at: 89s, node: w2, running: { min: 2, max: 3 } }
  - { at: 89s, node: w3, running: { min: 2, max: 3 } }
  - { at: 89s, node: w4, running: { min: 2, max: 3 } }
  - { at: 149s, node: w1, running: { min: 2, max: 3 }, because: "The tasks of the second node move to the empty first one." }
  - { at: 149s, node: w2, running: 0 }
  - { at: 219s, node: w2, running: { min: 2, max: 3 } }
  - { at: 219s, node: w3, running: 0 }
  - { at: 310s, node: w1, running: { min: 2, max: 3 } }
  - { at: 310s, node: w2, running: { min: 2, max: 3 } }
  - { at: 310s, node: w3, running: { min: 2, max: 3 } }
  - { at: 310s, node: w4, running: 0, because: "No task returns to the last node." }
  - { at: 310s, service: web, running: 8 }
  # Each drain stops two or three tasks until their replacements run.
  - { always: [ 1s, 319s ], service: web, running: { min: 5 } }
  - { sometimes: [ 90s, 95s ], service: web, running: { max: 6 } }
  - { between: [ 93s, 94.2s ], service: web, running: 8 }
  - { always: [ 320s, 400s ], service: web, running: { min: 7 }, because: "A forced update replaces one slot at a time." }
  - { by: 390s, node: w1, running: 2 }
  - { by: 390s, node: w2, running: 2 }
  - { by: 390s, node: w3, running: 2 }
  - { by: 390s, node: w4, running: 2 }
