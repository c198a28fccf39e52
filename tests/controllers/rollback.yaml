name: rollback
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: rollback, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 app:1" }
  - { at: 5s, docker: service scale -d web=3 }
expect:
  - { at: 300s, service: web, running: 3 }
until: 300s
