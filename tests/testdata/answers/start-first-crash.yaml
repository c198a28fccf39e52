name: start-first-crash
cluster: { managers: 1, workers: [w1, w2], settings: { ties: by-id } }
images: { "web:2": { exit: { code: 1, after: 1s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 --update-order start-first web:1" }
  - { at: 30s, docker: "service update -d --image web:2 web" }
until: 150s
