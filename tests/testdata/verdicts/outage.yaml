name: outage
about: A crash takes down web, which has users, and db, which has none.
params: { node: w1, replicas: 1 }
cluster: { managers: [m1], workers: [w1], settings: { ties: seeded } }
timeline:
  - { at: 0s, docker: "service create -d --name web --constraint node.hostname==w1 -p 80:80 app" }
  - { at: 0s, docker: "service create -d --name db --replicas ${replicas} --constraint node.hostname==${node} app" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, arrivals: poisson, for: 50s } }
  - { at: 20s, fault: { crash: w1, for: 10s } }
until: 60s
