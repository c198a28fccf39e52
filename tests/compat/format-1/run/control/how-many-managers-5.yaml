# With 5 managers: what goes on after the first crash, and after the second.
name: how-many-managers-5
seed: 1
cluster: { managers: 5, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { crash: manager-5 } }
  - { at: 90s, id: first, docker: "service scale web=3" }
  - { at: 120s, fault: { crash: manager-4 } }
  - { at: 170s, id: second, docker: "service scale web=4" }
until: 200s
expect:
  - { command: first, succeeds: true }
  - { always: [ 60s, 119s ], cluster: { leader: manager-1 } }
  - { command: second, succeeds: true }
  - { always: [ 60s, 200s ], cluster: { leader: manager-1 } }
