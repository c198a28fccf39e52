name: drain-and-exit
about: A drain and a program that exits have a time to heal, too. Scaling costs nothing.
cluster: { managers: [m1], workers: [w1] }
images:
  flaky: { exit: { code: 1, after: 40s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 nginx" }
  - { at: 0s, docker: "service create --name flaky --constraint node.role==manager flaky" }
  - { at: 0s, docker: "service create --name scaled --constraint node.role==manager nginx" }
  - { at: 10s, docker: "service scale scaled=4" }
  - { at: 20s, docker: "node update --availability drain w1" }
  - { at: 30s, docker: "service scale scaled=2" }
until: 60s
