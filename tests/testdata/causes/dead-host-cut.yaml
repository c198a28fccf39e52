name: dead-host-cut
about: The leader crashes. Later, the cable of the dead host is pulled.
cluster: { managers: [m1, m2, m3], workers: [w1], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 4 web" }
  - { at: 30s, fault: { crash: m1 } }
  - { at: 36s, fault: { cut: [m1, all] } }
until: 120s
