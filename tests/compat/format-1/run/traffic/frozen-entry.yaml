name: frozen-entry
about: What is sent to a machine that stands still is taken when it goes on; its own tasks send nothing meanwhile. A machine without power loses the packets.
cluster: { managers: [n1], workers: [n2, n3, n4] }
timeline:
  - { at: 0s, docker: ["network create -d overlay back", "service create --detach --name api --network back --constraint node.hostname==n3 --publish 8080:80 app", "service create --detach --name web --network back --constraint node.hostname==n2 app"] }
  - { at: 10s, traffic: { name: users, to: "api:8080", through: n2, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: kept, to: "api:8080", through: n2, rate: 10/s, keep_alive: true, for: 10s } }
  - { at: 10s, traffic: { name: hasty, to: "api:8080", through: n2, rate: 10/s, connect_timeout: 0.8s, for: 10s } }
  - { at: 10s, traffic: { name: inner, to: "api:80", from: web, rate: 10/s, timeout: 1s, for: 10s } }
  - { at: 12s, fault: { freeze: n2, for: 2s } }
  - { at: 30s, traffic: { name: lost, to: "api:8080", through: n4, rate: 10/s, for: 2s } }
  - { at: 31s, fault: { crash: n4 } }
expect:
  - { at: 29s, traffic: users, sent: 100, failed: 0, max: { min: 2s, max: 3.1s } }
  - { at: 29s, traffic: kept, failed: 0, max: { min: 2s, max: 3.1s } }
  - { at: 29s, traffic: hasty, entry_down: 20, failed: 20 }
  - { over: [12s, 14s], traffic: inner, sent: 0 }
  - { over: [10s, 20s], traffic: inner, sent: 80, ok: 80 }
  - { at: 50s, traffic: lost, ok: 10, entry_down: 10 }
