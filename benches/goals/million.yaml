name: million
cluster: { managers: 3, workers: 5000 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 1000000 app:1" }
until: 120s
