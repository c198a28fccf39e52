name: postponed-update
about: A full disk only postpones the requests that an update costs.
cluster: { managers: [m1], workers: [w1] }
images: { web: { server: { listens_after: 3s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker --update-order start-first web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 100s } }
  - { at: 20s, fault: { disk_full: w1, for: 50s } }
  - { at: 30s, docker: "service update -d --image web:2 web" }
until: 120s
