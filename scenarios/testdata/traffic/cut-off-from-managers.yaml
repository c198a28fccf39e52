name: cut-off-from-managers
about: Only the managers cannot reach a worker. It is Down and its task is replaced, but the old task keeps getting requests from all nodes (NET-120).
cluster: { managers: [{ name: n1, availability: drain }], workers: [n2, n3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 nginx" }
  - { at: 10s, fault: { block: [n1, n3], port: 2377 } }
  - { at: 60s, traffic: { name: users, to: "web:8080", through: all, rate: 30/s, for: 20s } }
expect:
  - { at: 60s, node: n3, status: Down }
  - { at: 60s, service: web, running: 2 }
  - { at: 80s, traffic: users, failed: 0, tasks: 3 }
