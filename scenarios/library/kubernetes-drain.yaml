# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-drain
about: A node is drained. Swarm stops all its tasks at once; Kubernetes keeps the global one, and can keep to a disruption budget.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
images:
  "web:1": { health: { after: 2.9s, interval: 3s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 9 web:1" }
  - { at: 10s, docker: "service create --name agent --mode global agent:1" }
  - { at: 20s, docker: "node update --availability drain n1" }
until: 60s
expect:
  - { sometimes: [ 20s, 25s ], service: web, running: 6 }
  - { always: [ 27s, 60s ], service: web, running: 9 }
  - { at: 60s, node: n1, running: 0, because: "A drain stops the tasks of global services too." }
