# Cause: api used up its restart attempts before db existed; db runs now.
# Repair: Start it again: `docker service update -d --force api`.
name: restart-attempts-exhausted
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { api: { needs: ["db:5432"] } }
timeline:
  - { at: 0s, docker: "network create -d overlay back" }
  - { at: 1s, docker: "service create -d --name api --network back --restart-max-attempts 3 api:1" }
  - { at: 80s, docker: "service create -d --name db --network back db:1" }
until: 150s
