name: long-grace
about: The old task ignores its stop signal for longer than Swarm waits.
cluster: { managers: 1, workers: [w1], settings: { ties: by-id } }
images: { db: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create -d --name db --stop-grace-period 90s db:1" }
  - { at: 30s, id: up, docker: "service update -d --image db:2 db" }
until: 150s
