name: ports-at-a-shutdown
about: A program keeps its port while its engine shuts down.
cluster: { managers: [m1], workers: [w1] }
images: { web: { server: { ports: [80] } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 10/s, for: 40s } }
  - { at: 40s, fault: { stop: w1, for: 20s } }
until: 100s
