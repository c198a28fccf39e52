# With 4 managers: what goes on after the first crash, and after the second.
name: how-many-managers-4
seed: 1
cluster: { managers: 4, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { crash: manager-4 } }
  - { at: 90s, id: first, docker: "service scale web=3" }
  - { at: 120s, fault: { crash: manager-3 } }
  - { at: 170s, id: second, docker: "service scale web=4" }
until: 200s
expect:
  - { command: first, succeeds: true }
  - { always: [ 60s, 119s ], cluster: { leader: manager-1 } }
  - { command: second, fails: "The swarm does not have a leader." }
  - { by: 141s, cluster: { leader: none } }
