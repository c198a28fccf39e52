# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-crashing-update
about: The new version crashes after a second, and has no health check. Swarm pauses, while Kubernetes takes each start for a success.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
images:
  "web:2": { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 web:1" }
  - { at: 20s, docker: "service update --detach --image web:2 web" }
until: 60s
expect:
  - { by: 25s, service: web, update: paused }
  - { always: [ 20s, 60s ], service: web, running: { min: 4 }, because: "The second task is stopped before the first one fails." }
