name: stopped-engine
about: An engine that is stopped takes its networks down, and its node's ports close. One that dies leaves them to the kernel, which still knows the backends of that time.
cluster: { managers: [n1], workers: [n2, n3, n4] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.hostname==n4 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: stopped, to: "web:8080", through: n2, rate: 10/s, for: 50s } }
  - { at: 10s, traffic: { name: killed, to: "web:8080", through: n3, rate: 10/s, for: 50s } }
  - { at: 20s, fault: { stop: n2 } }
  - { at: 20s, fault: { kill: n3 } }
  - { at: 40s, fault: { restart: [n2, n3] } }
expect:
  - { over: [10s, 20s], traffic: stopped, failed: 0 }
  - { over: [20s, 40s], traffic: stopped, refused: 200 }
  - { over: [45s, 60s], traffic: stopped, failed: 0 }
  - { over: [10s, 40s], traffic: killed, failed: 0 }
  - { over: [45s, 60s], traffic: killed, failed: 0 }
