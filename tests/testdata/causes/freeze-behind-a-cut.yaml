name: freeze-behind-a-cut
about: Requests that a cut has stopped are not blamed on a later freeze of their target.
cluster: { managers: [m1], workers: [w1, w2, w3], settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 2 -p 80:80 --constraint node.role==worker web" }
  - { at: 15s, traffic: { name: users, to: "web:80", through: [w1, w2, w3], rate: 5/s, for: 55s } }
  - { at: 30s, fault: { cut: [w1, all], for: 30s } }
  - { at: 45s, fault: { freeze: w2, for: 8s } }
until: 100s
