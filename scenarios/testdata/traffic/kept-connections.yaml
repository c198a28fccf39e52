name: kept-connections
about: New replicas get no requests from clients that keep their connections. A connection only breaks when its task ends (NET-110).
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
images: { app: { server: { takes: { uniform: [100ms, 300ms] } } } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 app" }
  - { at: 10s, traffic: { name: kept, to: "web:8080", through: n1, users: 10, think: 0.1s, keep_alive: true, for: 20s } }
  - { at: 10s, traffic: { name: fresh, to: "web:8080", through: n1, users: 10, think: 0.1s, for: 20s } }
  - { at: 15s, docker: "service scale web=4" }
  - { at: 20s, docker: "service scale web=1" }
expect:
  - { at: 19s, traffic: kept, failed: 0, tasks: 2 }
  - { at: 19s, traffic: fresh, failed: 0, tasks: 4 }
  - { at: 40s, traffic: kept, reset: { min: 1, max: 10 } }
