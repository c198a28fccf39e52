name: labeller
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: labeller, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 app }
  - { at: 45s, docker: service scale -d web=4 }
expect:
  - { at: 300s, service: web, running: 4 }
until: 300s
