name: several-reasons
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --replicas 2 --constraint node.role==worker web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 10/s, for: 60s } }
  - { at: 20s, fault: { block: [w1, all], port: 4789, for: 20s } }
  - { at: 22s, fault: { freeze: w2, for: 8s } }
until: 110s
