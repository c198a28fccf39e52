name: back-in-a-standstill
about: A node comes back after a day while the leader stands still. Its tasks are not given up when the leader goes on.
cluster: { managers: 1, workers: [ w1, w2 ] }
timeline:
  - { at: 1s, docker: "service create --detach --name web --mode global --constraint node.role==worker nginx" }
  - { at: 10s, fault: { crash: w1 } }
  - { at: 24h0m3s, fault: { freeze: manager-1 } }
  - { at: 24h0m5s, fault: { restart: w1 } }
  - { at: 24h1m, fault: { thaw: manager-1 } }
until: 24h3m
expect:
  - { by: 24h2m, node: w1, status: Ready, running: 1 }
