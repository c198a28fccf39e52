# Requests that take a minute are cut off by an update, long after they were sent.
name: slow-requests
cluster: { managers: 1, settings: { ties: by-id } }
images: { export: { on_stop: die, server: { ports: [8080], takes: 60s } } }
timeline:
  - { at: 0s, docker: service create --name export --replicas 2 -p 8080:8080 export }
  - { at: 20s, traffic: { name: users, to: "export:8080", through: all, rate: 12/m, timeout: 120s, for: 120s } }
  - { at: 95s, docker: service update --force export }
until: 240s
