name: advice-by-chance
about: With a second replica, any further change can save one more request by chance.
cluster: { managers: [m1], workers: [w1, w2, w3], settings: { ties: by-id } }
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 2s, docker: "service create -d --name web --network n --replicas 1 -p 80:80 --constraint node.role==worker app:1" }
  - { at: 20s, traffic: { name: u, to: "web:80", through: [m1], rate: 4/s, for: 150s } }
  - { at: 30s, docker: "service update -d --restart-delay 60s web" }
  - { at: 60s, fault: { kill_task: web.1 } }
  - { at: 80s, fault: { crash: w1 } }
