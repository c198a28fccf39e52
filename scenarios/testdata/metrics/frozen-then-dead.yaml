name: frozen-then-dead
about: A frozen host that loses power has not healed in between.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 nginx" }
  - { at: 20s, fault: { freeze: w1 } }
  - { at: 22s, fault: { crash: w1 } }
until: 60s
