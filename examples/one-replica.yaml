# The only replica can be on any node. `host_of` finds it with every seed.
name: one-replica
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web --constraint node.role==worker -p 80:80 nginx" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [manager-1], rate: 10/s, for: 60s } }
  - { at: 30s, fault: { crash: { host_of: web.1 } } }
until: 100s
expect:
  - { service: web, downtime: { min: 14s, max: 23s }, because: "The managers must first notice the crash." }
