# With 1 manager: what goes on after the first crash, and after the second.
name: how-many-managers-1
seed: 1
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { crash: manager-1 } }
  - { at: 120s, fault: { restart: manager-1 } }
until: 150s
expect:
  - { always: [ 61s, 119s ], cluster: { leader: none } }
  - { always: [ 61s, 119s ], service: web, running: 2 }
  - { by: 121s, cluster: { leader: manager-1 }, because: "A lone manager needs no election." }
