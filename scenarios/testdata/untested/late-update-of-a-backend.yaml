name: late-update-of-a-backend
cluster: { managers: [m1], workers: [w1, w2] }
images: { app: {server: {calls: ["api:80"]}} }
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 1s, docker: "service create --name api --network n api" }
  - { at: 2s, docker: "service create --name web --network n -p 80:80 app:1" }
  - { at: 10s, traffic: { name: u, to: "web:80", through: [m1], rate: 2/s, for: 5s } }
  - { at: 30s, docker: "service update --image api:2 api" }
until: 70s
expect: [{ traffic: u, failed: 0 }]
