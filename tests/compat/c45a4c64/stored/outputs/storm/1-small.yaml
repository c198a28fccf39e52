# Written by swarm-sim storm. The next one replaces or removes it: rename it to keep it.
name: small
params: { replicas: 2 }
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, id: create, docker: "service create --name web --replicas ${replicas} --publish 80:80 nginx" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: manager-1, rate: 5/s, for: 30s } }
  - { at: 10s, fault: { crash: worker-1 } }
  - { at: 26s, fault: { crash: manager-1, for: 60s } }
until: 86s
expect:
  - { at: 40s, service: web, running: "${replicas}" }
