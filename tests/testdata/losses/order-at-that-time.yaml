name: order-at-that-time
about: The same update runs twice, first with stop-first and later with start-first.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 50/s, for: 60s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 50s, docker: "service update -d --image web:3 --update-order start-first web" }
until: 100s
