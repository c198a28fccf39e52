name: published
cluster: { managers: 3, workers: 1000 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 5000 --publish 8080:80 app:1" }
until: 60s
