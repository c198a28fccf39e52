name: second-manager-lost
about: A second manager crashes before a new leader is elected.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --constraint node.hostname==w1 web" }
  - { at: 30s, fault: { crash: m1 } }
  - { at: 35s, fault: { crash: m2, for: 70s } }
  - { at: 50s, fault: { crash: w1 } }
until: 190s
