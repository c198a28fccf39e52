name: bad
cluster: { managers: [m1] }
images: { app: { server: { errors: 0.2 } } }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 app" }
  - { at: 1s, traffic: { name: users, to: "web:80", through: all, rate: 1/s, for: 9s } }
  - { at: 1s, traffic: { backoff: 1s, name: b, to: "web:80", through: all, rate: 1/s, for: 9s } }
  - { at: 1s, traffic: { backoff: { initial: 2s, max: 1s }, retries: 1, name: c, to: "web:80", through: all, rate: 1/s, for: 9s } }
expect:
  - { traffic: users, failed: { max: 150% } }
  - { traffic: users, late: -1% }
  - { traffic: users, failed: { max: 0.001 } }
  - { traffic: users, failed: { min: 1, max: 5% } }
  - { traffic: users, ok: { min: 99%, max: 90% } }
  - { traffic: users, sent: 5% }
  - { traffic: users, p99: 1% }
  - { traffic: users, p95: { min: 2s, max: 1s } }
  - { traffic: users, downtime: 1s }
  - { service: web, availability: 99.9 }
  - { service: web, availability: { min: 0.999 } }
  - { service: web, availability: 99.99999% }
  - { service: web, downtime: {} }
  - { over: [5s, 5s], service: web, downtime: 1s }
  - { over: [5s, 9s], service: web, downtime: 1s, running: 1 }
  - { always: [5s, 9s], service: web, availability: 99% }
  - { at: 5s, node: m1, availability: { min: 99% } }
