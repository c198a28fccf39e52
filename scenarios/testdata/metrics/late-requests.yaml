name: late-requests
about: Requests wait for a frozen host, and are answered late.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: "service create --name web --publish 8080:80 --constraint node.hostname==w1 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [m1], rate: 10/s, for: 20s } }
  - { at: 20s, fault: { freeze: w1, for: 2s } }
until: 40s
expect:
  - { over: [10s, 19s], traffic: users, late: 0 }
  - { at: 40s, traffic: users, failed: 0, late: { min: 10, max: 21 } }
