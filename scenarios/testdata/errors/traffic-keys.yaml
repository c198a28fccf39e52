name: bad
cluster: { managers: 1, workers: 2 }
images:
  web: { server: { takes: {}, at_once: 0, calls: [nowhere], slow_start: { times: 0, for: 0s } }, on: { worker-1: { server: { calls: ["web:80"] } } } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 5s, traffic: { name: a, to: "web:80", rate: 50/s, for: 10s } }
  - { at: 5s, traffic: { name: b, to: "web:80", through: all, from: web, users: 1, rate: 5/s, for: 10s } }
  - { at: 5s, traffic: { name: c, to: "web:80", through: all, users: 0, think: { uniform: [2s, 1s] }, for: 10s } }
  - { at: 5s, traffic: { name: d, to: "web:80", through: all, users: 1, for: 10s } }
  - { at: 5s, traffic: { name: e, to: "web:0", from: wob, rate: 1/s, for: 10s, check: {}, clients: 4, arrivals: sometimes } }
  - { at: 5s, traffic: { name: f, to: "web:80", through: all, rate: 1/s, for: 10s, dns: cached, think: 1s, timeout: 1s, connect_timeout: 2s, retries: 21 } }
  - { at: 5s, traffic: { name: g, to: "web:70000", through: [], rate: -1/s, for: 10s, timeout: -1s } }
  - { at: 5s, traffic: { name: h, to: "web:80", through: all, rate: 1/s, for: 10s } }
  - { at: 5s, traffic: { name: h, to: "web:80", through: all, rate: 1/s, for: 10s } }
expect:
  - { at: 6s, traffic: x, failed: 0 }
  - { over: [6s, 6.5s], traffic: h, failed: 0 }
  - { over: [6s, 7s], traffic: h, retried: 1 }
  - { over: [6s, 7s], service: web, running: 3 }
  - { at: 6s, traffic: h, running: 3 }
