# Cause: api grows to 400 MB and is killed at its limit of 256 MB.
# Repair: Raise the limit: `docker service update -d --limit-memory 512m api`.
name: oom-at-memory-limit
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { api: { memory: { start: 100M, grows: 5M/s, up_to: 400M } } }
timeline:
  - { at: 0s, docker: "service create -d --name api --limit-memory 256m api:1" }
until: 200s
