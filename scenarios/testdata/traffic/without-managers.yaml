name: without-managers
about: Without managers, the routing mesh still drops a dead container, but it is not replaced (NET-121).
cluster: { managers: [n1], workers: [n2, n3, n4], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --constraint node.role==worker --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [n2, n3], rate: 30/s, for: 50s } }
  - { at: 20s, fault: { block: [n1, all], port: 2377 } }
  - { at: 30s, fault: { kill_task: web.3 } }
expect:
  - { over: [10s, 30s], traffic: users, failed: 0 }
  - { over: [30s, 31s], traffic: users, black_hole: { max: 5 } }
  - { over: [31s, 60s], traffic: users, failed: 0, sent: 870 }
  - { at: 60s, traffic: users, tasks: 3 }
