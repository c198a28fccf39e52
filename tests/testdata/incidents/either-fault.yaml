name: either-fault
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 1 -p 80:80 --constraint node.hostname==w1 web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s}}
  - {at: 30s, fault: {cut: [w1, all], for: 30s}}
  - {at: 32s, fault: {crash: w1, for: 28s}}
until: 90s
