# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-unlike-zones
about: One zone has one node, and the other has three. Swarm ignores zones unless it is told, and Kubernetes spreads over them.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: n1, labels: { zone: a } }
    - { name: n2, labels: { zone: b } }
    - { name: n3, labels: { zone: b } }
    - { name: n4, labels: { zone: b } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 12 web:1" }
until: 20s
expect:
  - { at: 20s, service: web, running: 12 }
  - { at: 20s, node: n1, running: 3, because: "The service has no placement preference." }
