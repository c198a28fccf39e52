# Cause: (1) cache is pinned to the paused w1. (2) The image of api has no user deploy.
# Repair: Run `docker node update --availability active w1` and `docker service update -d --user app api`.
name: two-paused-node-and-unknown-user
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { api: { users: [app] } }
timeline:
  - { at: 0s, docker: "node update --availability pause w1" }
  - { at: 1s, docker: "service create -d --name cache --constraint node.hostname==w1 redis:7" }
  - { at: 2s, docker: "service create -d --name api --user deploy api:1" }
until: 150s
