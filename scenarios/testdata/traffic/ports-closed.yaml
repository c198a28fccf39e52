name: ports-closed
about: With port 4789 blocked, load balancers are correct but packets are lost. With port 2377 blocked for a while, users notice nothing.
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: at-n1, to: "web:8080", through: n1, rate: 30/s, for: 60s } }
  - { at: 10s, traffic: { name: at-n3, to: "web:8080", through: n3, rate: 30/s, for: 60s } }
  - { at: 20s, fault: { block: [n3, all], port: 4789, for: 15s } }
  - { at: 50s, fault: { block: [n3, all], port: 2377, for: 10s } }
expect:
  - { over: [10s, 20s], traffic: at-n1, failed: 0 }
  - { over: [20s, 28s], traffic: at-n1, black_hole: 80, sent: 240 }
  - { over: [20s, 28s], traffic: at-n3, black_hole: 160, sent: 240 }
  - { over: [35s, 70s], traffic: at-n1, failed: 0 }
  - { over: [35s, 70s], traffic: at-n3, failed: 0 }
  - { always: [0s, 70s], node: n3, status: Ready }
