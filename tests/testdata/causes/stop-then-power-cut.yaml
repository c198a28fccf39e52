name: stop-then-power-cut
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 60s } }
  - { at: 20s, fault: { stop: [w1] } }
  - { at: 25s, fault: { crash: [w1] } }
until: 110s
