name: drain-for-maintenance
about: Draining a node stops all its tasks at once and starts the replacements afterwards. A service with one replica is down meanwhile.
seed: 8
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - at: 10s
    docker: "service create --name single --publish 9090:80 --constraint node.role==worker --constraint node.hostname==worker1 nginx"
  - { at: 20s, docker: "service update --constraint-rm node.hostname==worker1 single" }
  - { at: 25s, traffic: { name: of-web, to: "web:8080", through: [ master, worker1, worker2 ], rate: 50/s, for: 30s } }
  - { at: 25s, traffic: { name: of-single, to: "single:9090", through: [ master, worker1, worker2 ], rate: 50/s, for: 30s } }
  - { at: 30s, id: drain, docker: "node update --availability drain worker1" }
  - { at: 33s, docker: [ "service ls", "service ps web single" ] }
  - { at: 90s, id: activate, docker: "node update --availability active worker1" }
until: 120s
expect:
  - { at: 29s, service: web, running: 6 }
  - { at: 29s, node: worker1, running: 3 }
  - { at: 30.1s, service: web, running: 4, because: "The desired state of all tasks on the node becomes Shutdown at the same time." }
  - { at: 30.1s, service: single, running: 0 }
  - { by: 34.2s, service: web, running: 6 }
  - { by: 34.2s, service: single, running: 1 }
  - { at: 60s, traffic: of-web, failed: 0, because: "Tasks leave the load balancers before they stop, and other tasks answer." }
  - { over: [ 25s, 55s ], traffic: of-single, refused: { min: 110, max: 150 }, because: "A single replica is missing for 2 s before its stop, the stop itself and the next start." }
  - { always: [ 40s, 120s ], node: worker1, running: 0, because: "No task returns when the node is active again." }
  - { command: drain, succeeds: true }
