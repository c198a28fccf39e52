# Cause: web wants five replicas, at most one on each of three nodes.
# Repair: Raise the limit: `docker service update -d --replicas-max-per-node 2 web`.
name: max-replicas-per-node
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 5 --replicas-max-per-node 1 nginx" }
until: 150s
