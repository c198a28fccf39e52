name: slow-anyway
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
images: {web: {server: {takes: {exponential: 500ms}}}}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 3 -p 80:80 web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s, timeout: 1s}}
  - {at: 30s, fault: {crash: w1}}
until: 90s
