name: worker-failure
about: A worker loses power. After three missed heartbeats its tasks are replaced elsewhere.
seed: 42
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 nginx:1.27" }
  - { at: 30s, fault: { crash: worker-2 } }
  - { at: 120s, fault: { restart: worker-2 } }
until: 180s
expect:
  - { at: 29s, service: web, running: 6 }
  - { between: [39s, 47s], node: worker-2, status: Down }
  - { by: 60s, service: web, running: 6 }
  - { at: 180s, node: worker-2, running: 0, because: "Swarm does not rebalance on its own" }
