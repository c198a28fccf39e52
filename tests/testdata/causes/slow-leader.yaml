name: slow-leader
about: The crash of a worker brings the write that a leader with a slow disk does not survive.
cluster: { managers: [m1, m2, m3], workers: [w1, w2, w3], settings: { ties: by-id } }
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 2s, docker: "service create -d --name web --network n --replicas 3 -p 80:80 --constraint node.role==worker app:1" }
  - { at: 20s, traffic: { name: u, to: "web:80", through: [m1], rate: 4/s, for: 150s } }
  - { at: 40s, fault: { slow_disk: m1, by: 15s, for: 60s } }
  - { at: 50s, fault: { crash: w1 } }
  - { at: 60s, fault: { crash: m2 } }
