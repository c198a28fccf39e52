# An even number of managers adds a way to fail, not a way to survive. Use 1, 3 or 5, and spread them over zones.
# The last manager crashes. With --set managers=3 or more, the expectations below fail, because the cluster keeps
# working.
# CLU-030
name: how-many-managers
about: Two managers look safer than one. But if either of them fails, there is no majority, and nothing can be changed.
seed: 5
params: { managers: 2 }
cluster: { managers: "${managers}", workers: [ w1, w2 ] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  - { at: 30s, id: info, on: manager-1, docker: info }
  - { at: 60s, fault: { crash: "manager-${managers}" } }
  - { at: 100s, id: scale, on: manager-1, docker: "service scale web=4" }
  - { at: 300s, fault: { restart: "manager-${managers}" } }
  - { at: 400s, id: later, on: manager-1, docker: "service scale web=4" }
until: 420s
expect:
  - { command: info, prints: "WARNING: Running Swarm in a two-manager configuration. This configuration provides\n         no fault tolerance" }
  - { by: 81s, cluster: { leader: none }, because: "One of two managers is not a majority." }
  - { command: scale, fails: "Make sure more than half of the managers are online." }
  - { always: [ 61s, 300s ], service: web, running: 2, because: "Workers continue without managers." }
  - { between: [ 300s, 360s ], cluster: { leader: [ manager-1, manager-2 ] } }
  - { command: later, succeeds: true }
  - { by: 410s, service: web, running: 4 }
