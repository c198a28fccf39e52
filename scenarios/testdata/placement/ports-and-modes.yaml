# --publish mode=host with both protocols, and --mode global. PORT-044, PORT-045: a port of a node is used by one
# task, and is free when that task has ended.
name: ports-and-modes
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name edge --mode global --publish mode=host,published=53,target=53,protocol=udp nginx" }
  - { at: 1s, docker: "service create --detach --name tcp --replicas 3 --publish mode=host,published=53,target=53 nginx" }
  - { at: 2s, docker: "service create --detach --name taken --mode global --publish mode=host,published=53,target=53,protocol=udp nginx" }
  - { at: 20s, docker: "service rm edge" }
  # A port is only removed with the mode in which it was published: `--publish-rm 53:53` would have no effect here.
  - { at: 30s, docker: "service update --detach --publish-rm mode=host,published=53,target=53 --publish-add mode=host,published=54,target=53 tcp" }
  - { at: 60s, docker: "service create --detach --name late --mode global --publish mode=host,published=53,target=53 nginx" }
  - { at: 70s, docker: "service create --detach --name four --replicas 4 --publish mode=host,published=60,target=80 nginx" }
  - { at: 80s, fault: { kill_task: four.2 } }
until: 90s
expect:
  - { at: 10s, service: edge, running: 3 }
  - { at: 10s, service: tcp, running: 3, because: "A port is only in use for one protocol." }
  - at: 19s
    task: taken.worker-1
    state: Pending
    error: "host-mode port already in use on 1 node"
    because: "For a task that is bound to a node, the error only covers that node."
  - { by: 29s, service: taken, running: 3, because: "The port is free when its task has ended." }
  - { at: 59s, service: tcp, running: 3, update: completed }
  - { at: 70s, service: late, running: 3 }
  - { at: 79s, service: four, running: 3, pending: 1 }
  - { at: 79s, task: four.4, state: Pending, error: "no suitable node (host-mode port already in use on 3 nodes)" }
  - at: 89s
    service: four
    running: 3
    pending: 1
    because: "A failed task has released its port. The pending task and the replacement compete for it."
