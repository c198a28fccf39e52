name: correct-in-flight
cluster: { managers: [m1], workers: [w1, w2] }
images: { app: {server: {takes: 8s}} }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 -p 80:80 app:1" }
  - { at: 10s, traffic: { name: u, to: "web:80", through: [m1], rate: 2/s, for: 5s } }
  - { at: 16s, fault: { kill_task: web.1 } }
until: 70s
expect: [{ traffic: u, failed: {min: 1} }]
