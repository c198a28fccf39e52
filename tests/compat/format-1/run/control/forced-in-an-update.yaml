# A manager that goes on alone in the middle of an update begins with it anew.
name: forced-in-an-update
seed: 1
cluster: { managers: [ m1, m2, m3 ], workers: 3 }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 6 --update-delay 20s nginx:1" }
  - { at: 30s, docker: "service update --detach --image nginx:2 web" }
  - { at: 40s, fault: { crash: [ m2, m3 ] } }
  - { at: 41s, id: force, on: m1, docker: "swarm init --force-new-cluster" }
until: 260s
expect:
  - { command: force, succeeds: true }
  - { at: 60s, cluster: { leader: m1 } }
  - { by: 260s, service: web, running: 6, update: completed }
