# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-update
about: An update with default settings. Swarm stops one replica at a time, and Kubernetes starts several new ones first.
seed: 1
params: { replicas: 6 }
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
images:
  "web:1": { health: { after: 2.9s, interval: 3s } }
  "web:2": { health: { after: 2.9s, interval: 3s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas ${replicas} web:1" }
  - { at: 20s, docker: "service update --image web:2 web" }
until: 70s
expect:
  - { always: [ 20s, 70s ], service: web, running: { max: "${replicas}" }, because: "The old task stops first." }
  - { at: 70s, service: web, running: "${replicas}", update: completed }
