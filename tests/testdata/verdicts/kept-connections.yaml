name: kept-connections
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
images: {web: {server: {takes: 60ms, at_once: 1}}}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 3 -p 80:80 web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 25/s, for: 70s, keep_alive: true, clients: 12}}
  - {at: 30s, docker: ["service update -d --image web:2 web"]}
until: 90s
