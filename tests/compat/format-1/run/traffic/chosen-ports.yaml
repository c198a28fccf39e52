name: chosen-ports
about: For a port of the host without a number the node takes the next one of its own, and tells it with the task's status (PORT-047).
cluster: { managers: [n1], workers: [n2] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.hostname==n2 --publish target=80,mode=host nginx" }
  - { at: 5s, id: listed, docker: "service ps web" }
  - { at: 10s, traffic: { name: first, to: "web:32768", through: n2, rate: 5/s, for: 4s } }
  - { at: 10s, traffic: { name: second, to: "web:32769", through: n2, rate: 5/s, for: 4s } }
  - { at: 10s, traffic: { name: elsewhere, to: "web:32768", through: n1, rate: 5/s, for: 1s } }
  - { at: 14s, fault: { kill_task: web.1 } }
  - { at: 20s, traffic: { name: third, to: "web:32770", through: n2, rate: 5/s, for: 4s } }
expect:
  - { at: 5s, service: web, running: 2 }
  - { at: 40s, traffic: first, failed: 0, tasks: 1 }
  - { at: 40s, traffic: second, failed: 0, tasks: 1 }
  - { at: 40s, traffic: elsewhere, refused: 5 }
  - { at: 40s, traffic: third, failed: 0, tasks: 1, because: "The number of the crashed task does not come back at once." }
