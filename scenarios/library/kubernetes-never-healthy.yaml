# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-never-healthy
about: The new version never gets healthy. Swarm can roll it back, and Kubernetes only reports it, ten minutes later.
seed: 1
params: { on_failure: pause }
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3 ]
images:
  "web:1": { health: { after: 2.9s, interval: 3s } }
  "web:2": { health: { after: 10h, interval: 3s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --update-failure-action ${on_failure} web:1" }
  - { at: 20s, docker: "service update --detach --image web:2 web" }
until: 60s
expect:
  - { always: [ 20s, 60s ], service: web, running: { min: 5 }, because: "The update does not get past its first task." }
  - { sometimes: [ 22s, 30s ], service: web, running: 5 }
  - { at: 60s, service: web, update: [ paused, rollback_completed ] }
