# By ID, the only replica never lands on the worker that crashes. In a real swarm, it does in a third of all cases.
name: one-replica
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name db -p 5432:5432 postgres" }
  - { at: 20s, traffic: { name: users, to: "db:5432", through: [manager-1], rate: 10/s, for: 60s } }
  - { at: 30s, fault: { crash: worker-1 } }
until: 100s
expect:
  - { at: 100s, traffic: users, failed: 0 }
