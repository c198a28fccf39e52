name: slow-pull
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
images: {web: {pull: 40s}}
timeline:
  - {at: 0s, docker: ["service create -d --name web --replicas 2 -p 80:80 web:1"]}
  - {at: 5s, fault: {crash: w3}}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s}}
  - {at: 65s, docker: ["service rm web"]}
until: 90s
