name: images
cluster: { managers: 1, workers: 1 }
images:
  shop/wbe: { start: 1s }
  "shop/api:2": { start: 1s }
  cache: { start: 1s }
  queue: { start: 1s }
  nginx: { start: 1s }
  "docker.io/library/nginx:latest": { on: { worker-1: { start: 2s } } }
  later: { allow_no_effect: true }
timeline:
  - { at: 0s, docker: "service create -d --name web shop/web:1" }
  - { at: 0s, docker: "service create -d --name api shop/api:1" }
  - { at: 0s, docker: "service create -d --name cache redis" }
  - { at: 0s, docker: "service create -d --name front --constraint node.role==manager nginx" }
