name: thwarted-release
about: A bad release fails because of a cut. In a run without the cut, it is deployed.
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
images: { "web:2": { server: { ports: [3000] } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --constraint node.role==worker -p 80:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 100s } }
  - { at: 30s, fault: { cut: [m1, all], for: 60s } }
  - { at: 32s, docker: "service update -d --image web:2 web" }
until: 120s
