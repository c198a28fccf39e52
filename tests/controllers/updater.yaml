name: updater
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: updater, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 app:1" }
expect:
  - { at: 300s, service: web, running: 1 }
until: 300s
