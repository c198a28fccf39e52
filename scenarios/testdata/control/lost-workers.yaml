# CLU-020: a worker is Down 9 to 16.6 s after a crash; its task keeps its state. CLU-037: a worker that was cut off for
# a minute comes back and stops its replaced task.
name: lost-workers
seed: 1
cluster: { managers: [ { name: m1, availability: drain } ], workers: [ w1, w2, w3 ], settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 60s, fault: { crash: w1 } }
  - { at: 120s, fault: { cut: [ w2, default ], for: 60s } }
until: 240s
expect:
  - { between: [ 69s, 76.7s ], node: w1, status: Down }
  - { by: 82.5s, service: web, running: 3 }
  - { at: 119s, service: web, replicas: "4/3", because: "The old task still counts as running." }
  - { between: [ 129s, 136.7s ], node: w2, status: Down }
  - { by: 142.5s, service: web, running: 3 }
  - { by: 195s, node: w2, status: Ready, running: 0 }
  - { at: 180s, service: web, replicas: 6/3 }
  - { at: 240s, service: web, running: 3, replicas: 4/3, because: "The second worker has stopped its task; the state of the first one is unknown." }
