name: host-port-one-per-node
about: A port in host mode is a resource of the node, like memory. Only one task can use it at a time.
seed: 16
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
# PORT-044, PORT-045, PORT-046
timeline:
  - { at: 0s, docker: "service create --detach --name edge --replicas 4 --publish mode=host,target=80,published=8080 nginx" }
  - { at: 10s, id: tasks, docker: "service ps --no-trunc edge" }
  - { at: 30s, docker: "service scale --detach edge=3" }
  - { at: 40s, docker: "service update --image nginx:1.29 edge" }
  - { at: 80s, docker: "service update --detach --update-order start-first --image nginx:1.28 edge" }
  # Two services can publish the same port in host mode: the scheduler puts their tasks on different nodes.
  - { at: 120s, id: same-port, docker: "service create --detach --name other --publish mode=host,target=80,published=8080 nginx" }
  # The routing mesh would need the port on every node.
  - { at: 130s, id: mesh, docker: "service create --name third --publish 8080:80 nginx" }
until: 150s
expect:
  - { at: 29s, service: edge, running: 3, pending: 1 }
  - { at: 29s, node: master, running: 1 }
  - { at: 29s, node: worker1, running: 1 }
  - { at: 29s, node: worker2, running: 1 }
  - { command: tasks, prints: "no suitable node (host-mode port already in use on 3 nodes)" }
  - { at: 39s, service: edge, running: 3, pending: 0 }
  - at: 79s
    service: edge
    running: 3
    update: completed
    because: "Stop-first works: each new task waits until the old one has released the port."
  - at: 119s
    service: edge
    running: 3
    pending: 1
    update: updating
    because: "Start-first hangs at its first task, because port 8080 is in use on every node."
  - { command: same-port, succeeds: true }
  - at: 149s
    task: other.1
    state: Pending
    error: "host-mode port already in use on 3 nodes"
  - { command: mesh, fails: "port '8080' is already in use by service" }
  - { command: mesh, fails: "as a host-published port" }
