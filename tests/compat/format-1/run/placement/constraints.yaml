# --constraint, --constraint-add, --constraint-rm, on a replicated and on a global service.
name: constraints
cluster:
  managers: [ { name: m1 } ]
  workers: [ { name: w1, labels: { disk: ssd } }, { name: w2, labels: { disk: hdd } } ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker --constraint node.labels.disk!=hdd nginx" }
  - { at: 0s, docker: "service create --name agent --mode global --constraint node.role==worker nginx" }
  - { at: 10s, docker: "service update --constraint-rm node.labels.disk!=hdd --constraint-add node.labels.disk==hdd web" }
  - { at: 30s, docker: "service update --constraint-rm node.role==worker agent" }
until: 50s
expect:
  - { at: 9s, node: w1, running: 3 }
  - { at: 9s, node: w2, running: 1, because: "The global service only." }
  - { at: 9s, service: agent, running: 2 }
  - { at: 29s, task: web.1, state: Running, node: w2 }
  - { at: 29s, task: web.2, state: Running, node: w2 }
  - { at: 50s, service: agent, running: 3 }
  - { at: 50s, task: agent.m1, state: Running }
