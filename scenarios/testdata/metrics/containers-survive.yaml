name: containers-survive
about: Containers that are cut off from the managers are not lost. Frozen ones are, although they are alive.
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 10s, fault: { cut: [w1, m1], for: 40s } }
  - { at: 100s, fault: { freeze: w2, for: 4s } }
until: 120s
expect:
  - { sometimes: [10s, 50s], service: web, running: 3, alive: 4 }
  - { always: [10s, 120s], service: web, alive: { min: 3 } }
