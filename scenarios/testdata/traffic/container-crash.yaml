name: container-crash
about: A third of new connections goes to a dead container until the news from its node reaches the entry node (NET-112, NET-113).
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: n1, rate: 50/s, for: 30s } }
  - { at: 20s, fault: { kill_task: web.2 } }
expect:
  - { over: [10s, 20s], traffic: users, sent: 500, ok: 500 }
  - { over: [20s, 21s], traffic: users, black_hole: { min: 0, max: 4 } }
  - { over: [21s, 40s], traffic: users, failed: 0 }
