name: no-manager-left
about: Nobody notices the loss, so the tasks stay listed as running, and nothing heals.
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 30s, fault: { crash: [m1, w1] } }
until: 100s
expect:
  - { at: 29s, service: web, running: 3, alive: 3 }
  - { always: [30s, 100s], service: web, running: 3, alive: 1 }
  - { between: [29s, 30s], node: w1, running: 1, alive: 0 }
