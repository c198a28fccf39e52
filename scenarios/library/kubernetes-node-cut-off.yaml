# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-node-cut-off
about: A node is cut off for a while. Swarm moves its replicas away for good, and Kubernetes waits for it.
seed: 1
params: { outage: 30s }
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 web:1" }
  - { at: 20s, fault: { cut: [ n1, all ], for: "${outage}" } }
until: 200s
expect:
  - { between: [ 28s, 37s ], node: n1, status: Down }
  - { at: 200s, service: web, running: 6 }
  - { at: 200s, node: n1, status: Ready, running: 0, because: "Swarm does not rebalance on its own." }
