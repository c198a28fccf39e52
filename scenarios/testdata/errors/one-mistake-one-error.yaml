name: bad
cluster: { managers: 1, workers: [w1, "w 2"] }
timeline:
  - { at: 0s, docker: "service create --name web --replica 6 nginx" }
  - { at: 1s, id: "a b", docker: "service scale web=2" }
  - { at: 2s, fault: { crash: "w 2" } }
  - { at: 3s, fault: { kill_task: web.1 } }
  - { at: 4s, traffic: { name: users, to: "web:80", through: [w1], rate: 5, for: 5s } }
  - { at: 9s, traffic: { name: inner, to: "web:80", from: web, rate: 5/s, for: 5s } }
expect:
  - { at: 5s, service: web, running: 6 }
  - { at: 5s, service: wbe, running: 6 }
  - { command: "a b", succeeds: true }
  - { at: 5s, by: 6s, traffic: users, failed: 0 }
