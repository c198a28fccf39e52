name: constraints-and-labels
about: Constraints are strict, and they also apply to running tasks. Removing a label from a node evicts tasks.
seed: 12
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  # Two ways to tie a service to a part of the cluster.
  - { at: 0s, docker: "service create --name app --replicas 4 --constraint 'node.role!=manager' nginx" }
  - { at: 5s, docker: "service create --name=viz_swarm -p 7070:8080 --constraint=node.role==manager dockersamples/visualizer" }
  # No node has this label yet.
  - { at: 10s, docker: "service create --detach --name fast --replicas 2 --constraint node.labels.disk==ssd nginx" }
  - { at: 30s, docker: "node update --label-add disk=ssd worker2" }
  - { at: 60s, docker: "node update --label-rm disk worker2" }
  - { at: 61s, docker: "service ps --no-trunc fast" }
  - { at: 90s, docker: "node update --label-add disk=ssd worker2" }
  # Three mistakes. The manager only rejects the first; the other two services wait forever.
  - { at: 120s, id: one-equals-sign, docker: "service create --name bad1 --constraint node.role=worker nginx" }
  - { at: 125s, id: unknown-key, docker: "service create --detach --name bad2 --constraint node.name==worker1 nginx" }
  - { at: 130s, id: wrong-case, docker: "service create --detach --name bad3 --constraint node.labels.Disk==ssd nginx" }
until: 150s
expect:
  - { at: 9s, node: worker1, running: 2 }
  - { at: 9s, node: worker2, running: 2 }
  - { at: 9s, node: master, running: 1, because: "The visualizer may only run on the manager, and nothing else may run there." }
  - at: 29s
    task: fast.2
    state: Pending
    error: "no suitable node (scheduling constraints not satisfied on 3 nodes)"
  - { by: 30.1s, task: fast.1, node: worker2, because: "50 ms after any change of a node, the scheduler tries again." }
  - { by: 31s, service: fast, running: 2 }
  - between: [ 59s, 60.5s ]
    service: fast
    running: 0
    because: "The constraint enforcer rejects both tasks at once: the assigned node no longer meets constraints."
  - at: 89s
    task: fast.1
    state: Pending
    error: "no suitable node (scheduling constraints not satisfied on 3 nodes)"
  - { by: 91s, service: fast, running: 2, because: "They run again once the label is back." }
  - { command: one-equals-sign, fails: "constraint expected one operator from ==, !=" }
  - { command: unknown-key, succeeds: true }
  - { command: wrong-case, succeeds: true }
  - { at: 150s, service: bad2, pending: 1, because: "An unknown key matches no node, and there is no warning." }
  - { at: 150s, service: bad3, pending: 1, because: "Label names are case-sensitive, label values are not." }
