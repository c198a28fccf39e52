# Every time form, with a condition that holds and one that fails.
name: forms
seed: 1
cluster: { managers: 3, workers: 2, settings: { ties: by-id } }
images:
  crasher: { exit: { code: 1, after: 1s } }
timeline:
  - { at: 10s, id: create, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  - { at: 11s, docker: "service create --name loop crasher" }
  - { at: 20s, id: wrong, docker: "service scale nothing=3" }
  - { at: 30s, id: more, docker: "service scale web=4" }
  - { at: 36s, id: look, docker: [ "service ls --filter name=web", "service ps loop" ] }
  - { at: 40s, fault: { crash: worker-2 } }
  - { at: 90s, fault: { crash: manager-1 } }
until: 130s
expect:
  - { at: 9s, service: web, running: 2 }
  - { at: 15s, service: web, running: 2 }
  - { at: 15s, service: web, running: 2, replicas: 3/3, because: "All conditions must hold together." }
  - { by: 35s, service: web, running: 4 }
  - { by: 35s, service: web, running: { min: 5 } }
  - { between: [ 40s, 60s ], node: worker-2, status: Down }
  - { between: [ 40s, 45s ], node: worker-2, status: Down }
  - { between: [ 60s, 70s ], node: worker-2, status: Down }
  - { always: [ 15s, 29s ], service: web, running: 2 }
  - { always: [ 15s, 35s ], service: web, running: { max: 2 } }
  - { never: [ 0s, 29s ], service: web, running: { min: 3 } }
  - { never: [ 0s, 35s ], service: web, running: { min: 3 } }
  - { sometimes: [ 12s, 60s ], service: loop, running: 0 }
  - { sometimes: [ 0s, 130s ], service: web, running: 7 }
  - { at: 35s, service: web, pending: 0, tasks: 4, update: none }
  - { at: 35s, task: web.1, state: Running, desired: Running, node: [ worker-1, worker-2 ] }
  - { at: 35s, task: web.9, state: Running }
  - { at: 20s, task: loop.1, error: "non-zero exit" }
  - { at: 35s, node: worker-1, running: 2, availability: Active, manager: none }
  - { at: 35s, node: manager-2, manager: Reachable }
  - { at: 35s, node: manager-2, manager: Leader }
  - { at: 35s, cluster: { leader: manager-1, ready: 5 } }
  - { by: 120s, cluster: { leader: [ manager-2, manager-3 ] } }
  - { at: 91s, cluster: { leader: manager-1 } }
  - { command: create, succeeds: true }
  - { command: wrong, succeeds: true }
  - { command: wrong, fails: "not found" }
  - { command: more, fails: "not found" }
  - { command: more, prints: "web scaled to 4" }
  - { command: look, prints: [ "4/4", "loop.1" ] }
  - { command: look, prints: [ "web", "api" ] }
  - { command: wrong, prints: "web" }
