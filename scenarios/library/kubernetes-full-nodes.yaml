# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-full-nodes
about: An update on full nodes. Swarm makes room by stopping a replica, and Kubernetes waits for room for an extra one.
seed: 1
params: { flags: "" }
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ { name: n1, cpus: 4 }, { name: n2, cpus: 4 }, { name: n3, cpus: 4 } ]
images:
  "web:1": { health: { after: 2.9s, interval: 3s } }
  "web:2": { health: { after: 2.9s, interval: 3s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --reserve-cpu 3 ${flags} web:1" }
  - { at: 20s, docker: "service update --image web:2 web" }
until: 60s
expect:
  - { always: [ 20s, 60s ], service: web, running: { min: 2 } }
  - { at: 60s, service: web, running: 3, update: completed }
