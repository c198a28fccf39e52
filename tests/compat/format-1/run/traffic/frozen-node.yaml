name: frozen-node
about: A frozen machine answers nobody; what was under way is answered when it goes on, and short cuts only cost time.
cluster: { managers: [n1], workers: [n2, n3] }
images: { app: { server: { takes: 1s } } }
timeline:
  - { at: 0s, docker: "service create --name web --constraint node.hostname==n2 --publish 8080:80 app" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: n1, rate: 10/s, for: 10s } }
  - { at: 12s, fault: { freeze: n2, for: 1s } }
  - { at: 16s, fault: { cut: [n1, n2], for: 0.5s } }
  - { at: 30s, traffic: { name: broken, to: "web:8080", through: n1, rate: 10/s, timeout: 1.5s, for: 1s } }
  - { at: 30.5s, fault: { crash: n2 } }
expect:
  - { at: 29s, traffic: users, failed: 0, max: { min: 1.9s, max: 3s } }
  - { at: 40s, traffic: broken, black_hole: 10 }
