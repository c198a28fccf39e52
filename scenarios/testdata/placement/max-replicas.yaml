# --replicas-max-per-node on create, then another limit, then none.
name: max-replicas
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 5 --replicas-max-per-node 1 nginx" }
  - { at: 10s, docker: "service update --detach --replicas-max-per-node 2 web" }
  - { at: 40s, docker: "service update --detach --replicas-max-per-node 0 web" }
until: 80s
expect:
  - { at: 9s, service: web, running: 2, pending: 3 }
  - { at: 9s, task: web.5, error: "no suitable node (max replicas per node limit exceed)" }
  - { at: 39s, service: web, running: 4, pending: 1 }
  - { at: 80s, service: web, running: 5, pending: 0 }
