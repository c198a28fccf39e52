# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-scale-down
about: Six replicas on three nodes become three. Swarm leaves one on each node, and Kubernetes often leaves a node empty.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 web:1" }
  - { at: 20s, docker: "service scale web=3" }
until: 40s
expect:
  - { at: 40s, node: n1, running: 1 }
  - { at: 40s, node: n2, running: 1 }
  - { at: 40s, node: n3, running: 1 }
