# Cause: api:2 crashes, which paused the update.
# Repair: Roll back: `docker service rollback -d api`.
name: update-paused
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { "api:2": { exit: { code: 1, after: 2s } } }
timeline:
  - { at: 0s, docker: "service create -d --name api --replicas 3 api:1" }
  - { at: 30s, docker: "service update -d --image api:2 api" }
until: 150s
