name: farewell
about: A stopped task loses no requests as long as others are left. After a scale to zero, requests are refused and the port closes (NET-107 to NET-111).
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
images: { app: { server: { takes: 300ms } } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 app" }
  - { at: 0s, docker: "service create --name checked --publish 9090:80 --health-cmd check --health-interval 2s app" }
  - { at: 1s, traffic: { name: unchecked, to: "checked:9090", through: n1, rate: 10/s, for: 1s } }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 50/s, for: 20s } }
  - { at: 15s, docker: "service scale web=2" }
  - { at: 30s, docker: "service scale web=0" }
  - { at: 31.5s, traffic: { name: parting, to: "web:8080", through: all, rate: 50/s, for: 1s } }
  - { at: 40s, traffic: { name: gone, to: "web:8080", through: all, rate: 50/s, for: 1s } }
expect:
  - { at: 2s, traffic: unchecked, refused: 10 }
  - { at: 30s, traffic: users, failed: 0 }
  - { at: 50s, traffic: parting, refused: 50 }
  - { at: 50s, traffic: gone, refused: 50 }
