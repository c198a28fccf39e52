# Three ports, three failures: 2377 you cannot manage, 7946 you are forgotten, 4789 you are known but unreachable.
# `docker node ls` shows Ready all the time: it knows of the first port only.
name: gossip-and-vxlan-blocked
about: A firewall closes one port of a worker after the other. All nodes are Ready, and the service answers on some only.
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
  - { at: 45s, traffic: { name: alone, to: "web:8080", through: [ worker2 ], rate: 10/s, for: 40s } }
  - { at: 45s, traffic: { name: without, to: "web:8080", through: [ master ], rate: 9/s, for: 40s } }
  - { at: 50s, docker: "service create --detach --name late --replicas 2 --publish 8081:80 --constraint node.hostname!=worker2 nginx" }
  - { at: 60s, traffic: { name: late-at-worker2, to: "late:8081", through: [ worker2 ], rate: 10/s, for: 60s } }
  - { at: 60s, docker: "node ls" }
  - { at: 120s, fault: { gossip_loss: [ worker2, all ], rate: 100%, for: 80s } }
  - { at: 140s, fault: { kill_task: web.1 } }
  - { at: 230s, fault: { block: [ worker2, all ], port: 4789, for: 60s } }
until: 320s
expect:
  - { always: [ 20s, 320s ], node: worker2, status: Ready, because: "The managers use another port." }
  - { over: [ 20s, 29s ], traffic: at-worker2, failed: 0 }
  # 7946 closed: each side forgets the other, and only the own task answers there.
  - { over: [ 30s, 89s ], traffic: at-master, failed: 0, because: "Packets between containers pass all the time." }
  - { over: [ 30s, 89s ], traffic: at-worker2, failed: 0 }
  - { at: 86s, traffic: alone, failed: 0, tasks: 1 }
  - { at: 86s, traffic: without, failed: 0, tasks: 2 }
  - { over: [ 60s, 89s ], traffic: late-at-worker2, ok: 0, because: "Nobody has told the node of a service that came meanwhile." }
  - { over: [ 100s, 119s ], traffic: late-at-worker2, failed: 0, because: "It has heard of it some seconds after the port was opened." }
  # Only datagrams are lost: everybody is still known, and news comes with the next exchange of all that a node knows.
  - { over: [ 120s, 139s ], traffic: at-worker2, failed: 0 }
  - { over: [ 140s, 171s ], traffic: at-worker2, black_hole: { min: 1, max: 330 }, because: "A third goes to the dead task, for up to 30 s." }
  - { over: [ 172s, 200s ], traffic: at-worker2, failed: 0 }
  # 4789 closed: the tables are right, and the packets do not arrive.
  - { over: [ 231s, 289s ], traffic: at-master, black_hole: { min: 560, max: 600 }, because: "A third of the backends is known, and out of reach, for as long as it lasts." }
  - { over: [ 231s, 289s ], traffic: at-worker2, black_hole: { min: 1140, max: 1180 }, because: "Two thirds." }
  - { over: [ 292s, 300s ], traffic: at-master, failed: 0 }
