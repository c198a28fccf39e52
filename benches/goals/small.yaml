name: small
cluster: { managers: 3, workers: 5 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 5 app:1" }
  - { at: 20s, fault: { crash: worker-1 } }
until: 60s
