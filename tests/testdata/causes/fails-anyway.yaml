name: fails-anyway
about: The program listens on another port, so the requests that a crash and an update cost would fail anyway.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images:
  web: { server: { ports: [3000] } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [w1], rate: 5/s, for: 100s } }
  - { at: 20s, fault: { crash: w1, for: 20s } }
  - { at: 70s, docker: "service update -d --image web:2 web" }
until: 120s
