name: repeated-update
cluster: { managers: 3, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create -d --name api --replicas 4 --update-order start-first --update-delay 15s api:1" }
  - { at: 10s, docker: "service update -d --image api:2 api" }
  - { at: 14s, docker: "service update -d --image api:2 api" }
  - { at: 20s, fault: { crash: worker-1 } }
until: 120s
