# A published port belongs to the cluster, not to a node: every node forwards to any healthy task. This costs an
# additional hop, and the task does not see the address of the client.
name: routing-mesh-any-node
about: Every node answers on a published port, even without a task of its own, and distributes requests over all tasks in turn.
seed: 4
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --detach --name web-alb --constraint node.role==worker --replicas 2 --publish 8001:80 nginx" }
  - { at: 0.2s, traffic: { name: early, to: "web-alb:8001", through: [ master, worker1, worker2 ], rate: 20/s, for: 150ms } }
  - { at: 0.95s, traffic: { name: opened, to: "web-alb:8001", through: [ master, worker1, worker2 ], rate: 100/s, for: 60ms } }
  - { at: 10s, traffic: { name: at-master, to: "web-alb:8001", through: [ master ], rate: 10/s, for: 600ms } }
  - { at: 10s, traffic: { name: at-worker1, to: "web-alb:8001", through: [ worker1 ], rate: 10/s, for: 600ms } }
  - { at: 10s, traffic: { name: at-worker2, to: "web-alb:8001", through: [ worker2 ], rate: 10/s, for: 600ms } }
  - { at: 20s, docker: "node update --availability drain worker2" }
  - { at: 30s, traffic: { name: drained, to: "web-alb:8001", through: [ worker2 ], rate: 10/s, for: 600ms } }
  - { at: 36s, id: network, docker: "network inspect ingress" }
  - { at: 36s, id: virtual, docker: "service inspect web-alb" }
  - { at: 40s, docker: "service create --detach --name auto --publish 80 nginx" }
  - { at: 41s, id: auto, docker: "service ls" }
until: 50s
expect:
  - { at: 9s, traffic: early, refused: 3, because: "The port opens with the first container, which does not run yet." }
  - { at: 9s, traffic: opened, ok: 6, because: "News about the task reaches every node within one gossip interval of 0.2 s." }
  - { command: network, prints: [ "10.0.0.0/24", "10.0.0.1" ], because: "The ingress network is the first one, and each node has an address in it." }
  - { command: virtual, prints: "10.0.0.5/24", because: "The gateway and three nodes have the addresses before it." }
  - { command: auto, prints: "*:30000->80/tcp", because: "Automatic port numbers start here." }
  - { at: 15s, traffic: at-master, ok: 6, tasks: 2, because: "It has no task but forwards to both." }
  - { at: 15s, traffic: at-worker1, ok: 6, tasks: 2 }
  - { at: 15s, traffic: at-worker2, ok: 6, tasks: 2 }
  - { at: 29s, node: worker2, running: 0 }
  - { at: 35s, traffic: drained, ok: 6, tasks: 2, because: "Both tasks are now on the other worker, but the port is still open here." }
