# CLU-042: a manager that reaches no other manager keeps its agent to itself. Its node goes Down, and its container runs on.
# Workers that had picked it find another one.
name: manager-without-peers
seed: 1
cluster: { managers: 3, workers: 6 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 9 nginx" }
  - { at: 60s, fault: { cut: [ manager-2, [ manager-1, manager-3 ] ] } }
until: 160s
expect:
  - { at: 59s, node: manager-2, running: 1 }
  - { always: [ 0s, 160s ], cluster: { leader: manager-1 } }
  - { between: [ 68.9s, 76.7s ], node: manager-2, status: Down, manager: unreachable }
  - { always: [ 76.7s, 160s ], node: manager-2, status: Down }
  - { by: 83s, service: web, running: 9, replicas: 10/9, because: "The container goes on beside its replacement." }
  - { at: 160s, service: web, replicas: 10/9 }
  - { at: 160s, cluster: { ready: 8 } }
