name: joint-faults
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 2 -p 80:80 --constraint node.hostname!=w3 web:1"]}
  - {at: 20s, fault: {crash: w1}}
  - {at: 22s, fault: {crash: m1}}
  - {at: 25s, fault: {crash: w2, for: 5s}}
  - {at: 70s, fault: {restart: m1}}
until: 120s
