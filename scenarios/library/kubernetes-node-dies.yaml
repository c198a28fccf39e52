# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-node-dies
about: A node with two of six replicas dies for good. Swarm replaces them in seconds, Kubernetes after minutes.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [ m1 ], rate: 100/s, for: 80s } }
  - { at: 20s, fault: { crash: n1 } }
until: 100s
expect:
  - { at: 19s, node: n1, running: 2 }
  - { between: [ 28s, 37s ], node: n1, status: Down }
  - { over: [ 30s, 90s ], traffic: users, failed: 0, because: "Gossip drops the node before the managers do." }
  - { always: [ 42s, 100s ], service: web, running: 6 }
