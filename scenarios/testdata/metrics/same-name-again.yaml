name: same-name-again
about: A service that is removed and created again has rows of its own.
cluster: { managers: [m1] }
timeline:
  - { at: 0s, docker: "service create --name web nginx" }
  - { at: 20s, docker: "service rm web" }
  - { at: 40s, docker: "service create --name web --replicas 2 nginx" }
until: 60s
expect:
  - { between: [20s, 30s], service: web, alive: 0 }
