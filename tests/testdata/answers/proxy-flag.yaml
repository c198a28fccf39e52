name: proxy-flag
cluster: { managers: 1, settings: { ties: by-id } }
images: { traefik: { proxy: traefik } }
timeline:
  - { at: 0s, docker: "service create -d --name edge traefik:v3.1 --providers.docker.swarmMode=true" }
until: 60s
