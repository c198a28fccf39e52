name: own-losses
about: Tasks end on one node after the other. What a node refuses is the doing of what took its own task away.
cluster: { managers: [n1], workers: [n2, n3] }
timeline:
  - { at: 0s, docker: "service create --detach --name web --mode global --constraint node.role==worker --restart-delay 30s --publish published=8080,target=80,mode=host nginx" }
  - { at: 10s, traffic: { name: of-n2, to: "web:8080", through: n2, rate: 1/s, for: 30s } }
  - { at: 10s, traffic: { name: of-n3, to: "web:8080", through: n3, rate: 1/s, for: 30s } }
  - { at: 20s, fault: { kill_task: web.n2 } }
  - { at: 30s, docker: "node update --availability drain n3" }
until: 45s
expect:
  - { over: [32s, 40s], traffic: of-n2, failed: 8 }
  - { over: [32s, 40s], traffic: of-n3, failed: 8 }
