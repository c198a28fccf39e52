name: forgotten-neighbours
about: A node that receives no gossip considers the others dead, and breaks working connections. The fault is the cause, whatever else the service loses meanwhile.
cluster: { managers: [n1], workers: [n2, n3, n4], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 3 --constraint node.role==worker --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: n1, rate: 3/s, for: 46s, keep_alive: true, clients: 3, connect_timeout: 1s } }
  - { at: 20s, fault: { block: [n1, all], port: 7946, for: 40s } }
  - { at: 25s, docker: "service scale --detach web=2" }
until: 65s
expect:
  - { over: [10s, 25s], traffic: users, failed: 0 }
