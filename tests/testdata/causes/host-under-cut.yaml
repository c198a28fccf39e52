name: host-under-cut
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 web" }
  - { at: 20s, fault: { cut: [w1, all] } }
until: 110s
