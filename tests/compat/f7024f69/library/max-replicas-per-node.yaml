name: max-replicas-per-node
about: A limit of replicas per node trades availability for separation. Replicas above the limit stay pending instead of sharing a node.
seed: 17
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --detach --name ha --replicas 8 --replicas-max-per-node 2 nginx" }
  - { at: 10s, docker: "service ls" }
  - { at: 30s, docker: "service scale ha=6" }
  - { at: 40s, fault: { crash: worker2 } }
  - { at: 120s, fault: { restart: worker2 } }
  - { at: 160s, docker: "service update --image nginx:1.29 ha" }
  - { at: 200s, docker: "service update --detach --update-order start-first --image nginx:1.28 ha" }
until: 240s
expect:
  - { at: 29s, service: ha, running: 6, pending: 2, replicas: 6/8, because: "Two tasks say: no suitable node (max replicas per node limit exceed)." }
  - { at: 29s, node: master, running: 2 }
  - { at: 29s, node: worker1, running: 2 }
  - { at: 29s, node: worker2, running: 2 }
  - { between: [ 49s, 57s ], node: worker2, status: Down }
  - at: 119s
    service: ha
    running: 4
    pending: 2
    because: "The two lost replicas wait, because the other nodes are at the limit."
  - by: 135s
    node: worker2
    running: 2
    because: "This is the only case in which a returning node gets tasks without a command."
  - { at: 159s, service: ha, running: 6 }
  - at: 199s
    service: ha
    running: 6
    update: completed
    because: "Stop-first works: a task stops counting as soon as it is told to stop."
  - at: 240s
    service: ha
    running: 6
    pending: 1
    update: updating
    because: "Start-first needs a node below the limit, but there is none. Keep one free, or use stop-first."
