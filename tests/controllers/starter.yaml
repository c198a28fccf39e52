name: starter
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: starter, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: service create -d --name web app }
  - { at: 50s, docker: service create -d --name report --replicas 0 --label start app }
expect:
  - { at: 300s, service: report, running: 1 }
until: 300s
