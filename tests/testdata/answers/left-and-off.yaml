name: left-and-off
about: A manager that has left does not come back when its host is started, and no command gets through without it.
cluster: { managers: [m1, m2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: service create --name web nginx }
  - { at: 20s, on: m2, docker: swarm leave --force }
  - { at: 25s, fault: { stop: m2 } }
  - { at: 30s, on: m1, docker: node rm m2 }
until: 90s
