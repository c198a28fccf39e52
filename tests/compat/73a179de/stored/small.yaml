name: small
params: { replicas: 2 }
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, id: create, docker: "service create --name web --replicas ${replicas} --publish 80:80 nginx" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: manager-1, rate: 5/s, for: 30s } }
  - { at: 10s, fault: { crash: worker-1 } }
until: 40s
expect:
  - { at: 40s, service: web, running: "${replicas}" }
