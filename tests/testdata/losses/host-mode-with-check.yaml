name: host-mode-with-check
about: A port in host mode leads to a container as soon as it starts, whatever its health check says.
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images: { web: { health: { after: 3s, interval: 1s }, server: { listens_after: 2s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --mode global --publish published=8080,target=80,mode=host web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 20/s, for: 30s } }
  - { at: 15s, docker: "service update -d --force web" }
until: 60s
