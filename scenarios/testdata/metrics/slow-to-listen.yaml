name: slow-to-listen
about: Without a health check, an update goes on before the new program listens, and the service is down.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images:
  app: { server: { listens_after: 20s } }
  hanging: { server: { hangs_after: 140s } }
timeline:
  - { at: 0s, docker: "service create --name unchecked --replicas 2 app:1" }
  - { at: 0s, docker: "service create --name checked --replicas 2 --health-cmd ping --health-interval 1s --health-start-period 1m app:1" }
  - { at: 0s, docker: "service create --name hangs hanging" }
  - { at: 60s, docker: "service update --image app:2 unchecked" }
  - { at: 60s, docker: "service update --image app:2 checked" }
until: 150s
expect:
  - { at: 10s, service: checked, running: 0, alive: 2 }
