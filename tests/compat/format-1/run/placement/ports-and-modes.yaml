# --publish mode=host with both protocols, and --mode global. PORT-044, PORT-045: a port of a node has one holder, and is
# free when that has ended.
name: ports-and-modes
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --detach --name edge --mode global --publish mode=host,published=53,target=53,protocol=udp nginx" }
  - { at: 1s, docker: "service create --detach --name tcp --replicas 3 --publish mode=host,published=53,target=53 nginx" }
  - { at: 2s, docker: "service create --detach --name taken --mode global --publish mode=host,published=53,target=53,protocol=udp nginx" }
  - { at: 20s, docker: "service rm edge" }
  # A port is removed only by the mode in which it is published: `--publish-rm 53:53` would remove nothing here.
  - { at: 30s, docker: "service update --detach --publish-rm mode=host,published=53,target=53 --publish-add mode=host,published=54,target=53 tcp" }
  - { at: 60s, docker: "service create --detach --name late --mode global --publish mode=host,published=53,target=53 nginx" }
  - { at: 70s, docker: "service create --detach --name four --replicas 4 --publish mode=host,published=60,target=80 nginx" }
  - { at: 80s, fault: { kill_task: four.2 } }
until: 90s
expect:
  - { at: 10s, service: edge, running: 3 }
  - { at: 10s, service: tcp, running: 3, because: "A port is taken for one protocol." }
  - at: 19s
    task: taken.worker-1
    state: Pending
    error: "host-mode port already in use on 1 node"
    because: "A task that comes with its node is told about that node only."
  - { by: 29s, service: taken, running: 3, because: "The port is free when the task that had it has ended." }
  - { at: 59s, service: tcp, running: 3, update: completed }
  - { at: 70s, service: late, running: 3 }
  - { at: 79s, service: four, running: 3, pending: 1 }
  - { at: 79s, task: four.4, state: Pending, error: "no suitable node (host-mode port already in use on 3 nodes)" }
  - at: 89s
    service: four
    running: 3
    pending: 1
    because: "A task that has failed has given its port back. The one that waits and the replacement compete for it."
