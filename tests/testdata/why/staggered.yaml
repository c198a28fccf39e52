name: staggered
about: One fault costs two tasks. The node of one returns at once, the other goes Down later.
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --constraint node.role==worker app" }
  - { at: 10s, fault: { crash: all } }
  - { at: 15s, fault: { restart: [m1, w1] } }
until: 90s
