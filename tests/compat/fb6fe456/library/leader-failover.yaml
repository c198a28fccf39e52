name: leader-failover
about: The leader dies. The other managers elect a new one, no task is restarted unnecessarily, and commands work again.
seed: 7
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --constraint node.role==worker nginx:1.27" }
  - { at: 30s, fault: { crash: manager-1 } }
  - { at: 90s, id: scale, docker: "service scale web=9" }
until: 130s
expect:
  - { at: 29s, service: web, running: 6 }
  - { at: 29s, cluster: { leader: manager-1 } }
  - { always: [ 29s, 89s ], service: web, running: 6, because: "Workers do not need a leader to keep their tasks running." }
  - { by: 92s, service: web, running: 9 }
  - { command: scale, succeeds: true }
  - { by: 130s, node: manager-1, status: Down }
