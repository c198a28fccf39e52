name: worker-failure
about: A worker loses power. The routing mesh soon avoids it, and after three missed heartbeats its tasks are replaced elsewhere.
seed: 42
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx:1.27" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [manager-1], rate: 10/s, for: 160s } }
  - { at: 30s, fault: { crash: worker-2 } }
  - { at: 120s, fault: { restart: worker-2 } }
until: 180s
expect:
  - { at: 29s, service: web, running: 6 }
  - { over: [30s, 40s], traffic: users, failed: { min: 1, max: 17 }, because: "One request in six goes to the dead task" }
  - { over: [40s, 170s], traffic: users, failed: 0 }
  - { between: [39s, 47s], node: worker-2, status: Down }
  - { by: 60s, service: web, running: 6 }
  - { at: 180s, node: worker-2, running: 0, because: "Swarm does not rebalance on its own" }
