name: idle
about: A kept connection is idle for longer than its node remembers it.
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: user, to: "web:8080", through: manager-1, users: 1, think: 1000s, keep_alive: true, for: 3000s } }
until: 3100s
