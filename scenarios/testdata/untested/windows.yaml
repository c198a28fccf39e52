name: windows
cluster: { managers: 1, workers: [{ name: outside, swarm: false }] }
images:
  stuck: { server: { hangs_after: 15s } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 nginx" }
  - { at: 0s, docker: "service create -d --name api -p 81:80 stuck" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: manager-1, for: 10s, rates: [{ at: 1h, rate: 5/s }, { at: 2h, rate: 50/s }] } }
  - { at: 10s, traffic: { name: calls, to: "api:81", through: manager-1, rate: 2/s, timeout: 5m } }
  - { at: 25s, fault: { kill_task: web.1 } }
until: 40s
expect:
  - { always: [20s, 30s], traffic: users, failed: 0 }
  - { over: [20s, 30s], traffic: users, late: 0 }
  - { traffic: users, failed: 0% }
  - { over: [20s, 30s], traffic: calls, failed: 0 }
  - { traffic: calls, failed: 0 }
  - { never: [5s, 30s], service: web, update: paused }
  - { never: [5s, 30s], node: outside, status: Down }
  - { at: 30s, service: web, completed: 0 }
