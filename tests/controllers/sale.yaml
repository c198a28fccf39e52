name: sale
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: sale, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 app }
expect:
  - { at: 300s, service: web, running: 4 }
until: 300s
