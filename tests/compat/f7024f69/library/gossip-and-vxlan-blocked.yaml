# Three ports, three failures: without 2377 a node cannot be managed, without 7946 other nodes forget it, and without
# 4789 its containers are unreachable. `docker node ls` always shows Ready, unless 2377 is blocked.
name: gossip-and-vxlan-blocked
about: A firewall blocks the ports of a worker one by one. All nodes stay Ready, but the service only answers on some of them.
seed: 38
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 20s, traffic: { name: at-master, to: "web:8080", through: [ master ], rate: 30/s, connect_timeout: 1s, for: 280s } }
  - { at: 20s, traffic: { name: at-worker2, to: "web:8080", through: [ worker2 ], rate: 30/s, connect_timeout: 1s, for: 280s } }
  - { at: 30s, fault: { block: [ worker2, all ], port: 7946, for: 60s } }
  - { at: 45s, traffic: { name: worker2-users, to: "web:8080", through: [ worker2 ], rate: 10/s, for: 40s } }
  - { at: 45s, traffic: { name: master-users, to: "web:8080", through: [ master ], rate: 9/s, for: 40s } }
  - { at: 50s, docker: "service create --detach --name late --replicas 2 --publish 8081:80 --constraint node.hostname!=worker2 nginx" }
  - { at: 60s, traffic: { name: late-at-worker2, to: "late:8081", through: [ worker2 ], rate: 10/s, for: 60s } }
  - { at: 60s, docker: "node ls" }
  - { at: 120s, fault: { gossip_loss: [ worker2, all ], rate: 100%, for: 80s } }
  # At least one of the two is on another node than worker2.
  - { at: 140s, fault: { kill_task: web.1 } }
  - { at: 140s, fault: { kill_task: web.2 } }
  - { at: 230s, fault: { block: [ worker2, all ], port: 4789, for: 60s } }
until: 320s
expect:
  - { always: [ 20s, 320s ], node: worker2, status: Ready, because: "The managers use a different port." }
  - { over: [ 20s, 29s ], traffic: at-worker2, failed: 0 }
  # 7946 blocked: each side forgets the other, and on worker2 only its own task answers.
  - { over: [ 30s, 89s ], traffic: at-master, failed: 0, because: "Packets between containers still arrive." }
  - { over: [ 30s, 89s ], traffic: at-worker2, failed: 0 }
  - { at: 86s, traffic: worker2-users, failed: 0, tasks: 1 }
  - { at: 86s, traffic: master-users, failed: 0, tasks: 2 }
  - { over: [ 60s, 89s ], traffic: late-at-worker2, ok: 0, because: "The node never learned about the service that was created meanwhile." }
  - { over: [ 100s, 119s ], traffic: late-at-worker2, failed: 0, because: "It learns about the service some seconds after the port is open again." }
  # Only datagrams are lost: nodes still know each other, and news arrives with the next full exchange of state.
  - { over: [ 120s, 139s ], traffic: at-worker2, failed: 0 }
  - { over: [ 140s, 171s ], traffic: at-worker2, black_hole: { min: 1, max: 930 }, because: "For up to 30 s, requests go to dead tasks on other nodes." }
  - { over: [ 172s, 200s ], traffic: at-worker2, failed: 0 }
  # 4789 blocked: the load balancers are correct, but packets between containers do not arrive.
  - { over: [ 231s, 289s ], traffic: at-master, black_hole: { min: 560, max: 600 }, because: "A third of the backends is known but unreachable until the port is open again." }
  - { over: [ 231s, 289s ], traffic: at-worker2, black_hole: { min: 1140, max: 1180 }, because: "Here, two thirds of the backends are unreachable." }
  - { over: [ 292s, 300s ], traffic: at-master, failed: 0 }
