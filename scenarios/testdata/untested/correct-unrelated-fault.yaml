name: correct-unrelated-fault
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 1s, docker: "service create --name api --network n api" }
  - { at: 2s, docker: "service create --name web --network n -p 80:80 app:1" }
  - { at: 10s, traffic: { name: u, to: "web:80", through: [m1], rate: 2/s, for: 5s } }
  - { at: 10s, traffic: { name: v, to: "api:80", from: web, rate: 2/s, for: 50s } }
  - { at: 30s, fault: { kill_task: api.1 } }
until: 70s
expect: [{ traffic: u, failed: 0 }]
