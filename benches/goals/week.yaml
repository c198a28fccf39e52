name: week
cluster: { managers: 3, workers: 5 }
images: { app: { exit: { code: 1, after: 1s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --publish 80:80 app" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [worker-1], rate: 1/s, for: 168h } }
