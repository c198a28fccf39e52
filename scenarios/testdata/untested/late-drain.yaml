name: late-drain
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 -p 80:80 app:1" }
  - { at: 10s, traffic: { name: u, to: "web:80", through: [m1], rate: 2/s, for: 5s } }
  - { at: 30s, docker: "node update --availability drain w1" }
until: 70s
expect: [{ traffic: u, failed: 0 }]
