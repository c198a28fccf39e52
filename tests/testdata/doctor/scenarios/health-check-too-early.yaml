# Cause: api needs 60 s to start, but its health check gives up after 15 s.
# Repair: Add a start period: `docker service update -d --health-start-period 90s api`.
name: health-check-too-early
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { api: { stop_code: 143, health: { after: 60s } } }
timeline:
  - { at: 0s, docker: "service create -d --name api --health-cmd 'curl -f localhost' --health-interval 5s api:1" }
until: 150s
