name: kept-in-drain
about: A node is drained whose program finishes its requests, while clients keep their connections.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images: { api: { server: { takes: 1s }, stop: 10s } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 --stop-grace-period 60s --publish 80:80 api:1" }
  - { at: 20s, traffic: { name: kept, to: "web:80", through: [worker-1], rate: 20/s, clients: 10, keep_alive: true, for: 40s } }
  - { at: 20s, traffic: { name: repeated, to: "web:80", through: [worker-1], rate: 20/s, clients: 10, keep_alive: true, retries: 1, for: 40s } }
  - { at: 30s, docker: "node update --availability drain worker-1" }
until: 80s
