name: published-port-conflicts
about: A port in ingress mode belongs to the whole cluster. A second service that publishes it is rejected before anything starts.
seed: 61
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, id: a, docker: "service create --detach --name a --publish 8080:80 nginx" }
  - { at: 5s, id: b, docker: "service create --detach --name b --publish 8080:80 nginx" }
  - { at: 10s, id: c, docker: "service create --detach --name c --publish 8080:80/udp nginx" }
  - { at: 15s, docker: [ "service create --detach --name d --publish 80 nginx", "service create --detach --name e --publish 80 nginx" ] }
  # Automatic port numbers count upwards: 30000 is not reused, although it is free.
  - { at: 20s, docker: [ "service rm d", "service create --detach --name f --publish 80 nginx" ] }
  - { at: 25s, id: listed, docker: "service ls" }
  - { at: 26s, id: taken, docker: "service create --detach --name g --publish 30002:80 nginx" }
  - { at: 27s, id: free, docker: "service create --detach --name g --publish 30000:80 nginx" }
  - { at: 28s, traffic: { name: old-port, to: "a:8080", through: [ master, worker1, worker2 ], rate: 30/s, for: 30s } }
  - { at: 28s, traffic: { name: new-port, to: "a:9090", through: [ master, worker1, worker2 ], rate: 30/s, for: 30s } }
  - { at: 30s, docker: "service update --detach --publish-rm 8080:80 --publish-add 9090:80 a" }
  - { at: 60s, id: later, docker: "service create --detach --name b --publish 8080:80 nginx" }
until: 70s
expect:
  - { command: a, succeeds: true }
  - { command: b, fails: "port '8080' is already in use by service 'a'" }
  - { command: b, fails: "as an ingress port" }
  - { command: c, succeeds: true, because: "UDP ports are separate from TCP ports." }
  - { command: listed, prints: [ "*:30001->80/tcp", "*:30002->80/tcp", "*:8080->80/udp" ] }
  - { command: taken, fails: "port '30002' is already in use by service 'f'", because: "30000 and 30001 belong to d and e." }
  - { command: free, succeeds: true }
  - { at: 29s, service: c, running: 1 }
  - { at: 29s, service: f, running: 1 }
  - { at: 59s, service: a, running: 1, update: completed }
  - { over: [ 28s, 31s ], traffic: old-port, failed: 0, because: "The old task answers on the old port until it stops." }
  - { over: [ 28s, 33s ], traffic: new-port, ok: 0, because: "No task has the new port yet." }
  - { over: [ 36s, 56s ], traffic: old-port, ok: 0 }
  - { over: [ 36s, 56s ], traffic: new-port, failed: 0 }
  - { command: later, succeeds: true, because: "The update of a has released the port." }
  - { at: 69s, service: b, running: 1 }
