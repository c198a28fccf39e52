# Drain only affects tasks. Before you shut a node down, remove it from the external load balancer as well.
name: drained-node-still-answers
about: A drained node runs no tasks but still forwards requests. Users only notice when the host is switched off.
seed: 31
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [ worker2 ], rate: 50/s, for: 80s } }
  - { at: 30s, docker: "node update --availability drain worker2" }
  - { at: 60s, fault: { crash: worker2 } }
until: 100s
expect:
  - { over: [ 10s, 30s ], traffic: users, failed: 0 }
  - { over: [ 30s, 60s ], traffic: users, failed: 0, because: "Its tasks leave the load balancers before they stop." }
  - { at: 59s, node: worker2, running: 0 }
  - { over: [ 60s, 90s ], traffic: users, entry_down: 1500, ok: 0, because: "The node that the users send to does not answer." }
