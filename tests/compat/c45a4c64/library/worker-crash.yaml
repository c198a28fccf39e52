name: worker-crash
about: A host loses power. Swarm notices after three missed heartbeats, and nothing moves back when it returns.
seed: 2
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - { at: 50s, traffic: { name: users, to: "web:8080", through: [ master ], rate: 30/s, for: 50s } }
  - { at: 50s, traffic: { name: neighbours, to: "web:8080", through: [ worker2 ], rate: 1/s, for: 50s } }
  - { at: 60s, fault: { crash: worker2 } }
  - { at: 65s, id: early, docker: [ "node ls", "service ls" ] }
  - { at: 90s, id: late, docker: [ "node ls", "service ls", "service ps web" ] }
  - { at: 660s, fault: { restart: worker2 } }
until: 720s
expect:
  - { at: 59s, service: web, running: 6, replicas: 6/6 }
  - { at: 59s, node: worker2, running: 2 }
  - { between: [ 69s, 76.7s ], node: worker2, status: Down, because: "Three heartbeats are missing since the last one that was answered." }
  - { at: 69s, service: web, replicas: 6/6, alive: 4, because: "Lost tasks count as running until the node is Down." }
  - { by: 82.2s, service: web, running: 6, because: "The replacements start after the restart delay of 5 s." }
  - over: [ 60s, 69s ]
    traffic: users
    black_hole: { min: 15, max: 55 }
    because: "A third of the connections hang until gossip drops the node, long before the manager does. Those of the last 3 s are answered late."
  - { over: [ 69s, 100s ], traffic: users, failed: 0 }
  - { over: [ 60s, 100s ], traffic: neighbours, ok: 0, because: "Clients that only know this address get no answer." }
  - { at: 600s, service: web, replicas: 8/6, because: "The lost tasks still count as running." }
  - { by: 662s, node: worker2, status: Ready }
  - { at: 720s, service: web, replicas: 6/6 }
  - { at: 720s, node: worker2, running: 0, because: "Swarm does not rebalance on its own." }
  - { at: 720s, node: master, running: 3 }
  - { at: 720s, node: worker1, running: 3 }
