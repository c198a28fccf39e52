# A leaving node does not tell the managers. The correct order is drain, leave, `node rm`.
name: leave-and-rejoin
about: A worker leaves without a drain and joins again. It is listed twice, because nodes are identified by ids, not by names. The second time, it leaves in the correct order.
seed: 9
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
  - { at: 20s, traffic: { name: users, to: "web:8080", through: [ master ], rate: 30/s, for: 200s } }
  - { at: 30s, id: leave, on: worker2, docker: "swarm leave" }
  - { at: 32s, id: early, docker: [ "node rm worker2" ] }
  - { at: 60s, docker: "node ls" }
  - { at: 70s, id: join, on: worker2, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 75s, id: twice, docker: "node ls" }
  - { at: 75s, id: ambiguous, docker: "node update --availability drain worker2" }
  - { at: 80s, id: remove, docker: [ "node rm worker2#1", "node ls" ] }
  # The same again in the correct order, with a task on the node.
  - { at: 90s, docker: "service update --force web" }
  - { at: 150s, docker: "node update --availability drain worker2" }
  - { at: 170s, id: leave-drained, on: worker2, docker: "swarm leave" }
  - { at: 190s, id: remove-drained, docker: [ "node rm worker2", "node ls" ] }
until: 230s
expect:
  - { at: 29s, service: web, running: 3 }
  - { command: leave, prints: "Node left the swarm." }
  - { command: early, fails: "is not down and can't be removed" }
  - { between: [ 39s, 46.7s ], node: worker2, status: Down, because: "The managers are not told, so the heartbeat has to expire." }
  - { between: [ 44.4s, 52.4s ], service: web, running: 3, replicas: 4/3, because: "Only then is the task replaced. The old one is still listed as running." }
  - { over: [ 34s, 60s ], traffic: users, failed: 0, because: "The leaving node itself informs the routing mesh." }
  - { command: join, prints: "This node joined a swarm as a worker." }
  - { by: 71s, node: "worker2#2", status: Ready, because: "It is a new node with an old name." }
  - { at: 75s, node: "worker2#1", status: Down }
  - { command: twice, prints: [ "worker2    Down      Active", "worker2    Ready     Active" ] }
  - { command: ambiguous, fails: "node worker2 is ambiguous (2 matches found)" }
  - { command: remove, prints: "worker2    Ready     Active" }
  - { at: 85s, node: "worker2#1", status: none }
  - { at: 85s, service: web, replicas: 3/3, because: "Removing the node orphans its tasks." }
  - { at: 149s, node: "worker2#2", running: 1 }
  - { always: [ 130s, 230s ], service: web, running: { min: 2 } }
  - { between: [ 150.5s, 154.2s ], service: web, running: 3, because: "A replica is only missing while one task stops and another starts." }
  - { always: [ 155s, 230s ], service: web, running: 3, replicas: 3/3 }
  - { command: leave-drained, prints: "Node left the swarm." }
  - { between: [ 179s, 186.7s ], node: "worker2#2", status: Down }
  - { command: remove-drained, prints: "worker1    Ready     Active" }
  - { over: [ 155s, 220s ], traffic: users, failed: 0 }
