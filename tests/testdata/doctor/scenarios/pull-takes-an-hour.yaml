# Cause: The pull of model:1 takes an hour, so its task stays Preparing.
# Repair: Wait, or use a smaller image: `docker service update -d --image model:slim model`.
name: pull-takes-an-hour
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { "model:1": { pull: 1h } }
timeline:
  - { at: 0s, docker: "service create -d --name model model:1" }
until: 1500s
