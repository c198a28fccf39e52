name: drain-onto-full-disk
about: The only other worker has no space for the task of a drained one.
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 170s } }
  - { at: 15s, fault: { disk_full: w2, for: 100s } }
  - { at: 20s, docker: node update --availability drain w1 }
until: 190s
