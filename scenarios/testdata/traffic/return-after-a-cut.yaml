name: return-after-a-cut
about: After a cut of 70 s, a node announces its backend again before its agent stops the replaced task (NET-119).
cluster: { managers: [{ name: n1, availability: drain }], workers: [n2, n3, n4, n5], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 nginx" }
  - { at: 20s, fault: { cut: [n5, all], for: 70s } }
  - { at: 80s, traffic: { name: without-n5, to: "web:8080", through: n1, rate: 100/s, for: 10s } }
  - { at: 90s, traffic: { name: at-first, to: "web:8080", through: n1, rate: 100/s, for: 8s } }
  - { at: 110s, traffic: { name: later, to: "web:8080", through: n1, rate: 100/s, for: 8s } }
expect:
  - { at: 80s, service: web, running: 4, replicas: 5/4 }
  - { at: 120s, traffic: without-n5, tasks: 4, failed: 0 }
  - { at: 120s, traffic: at-first, tasks: 5 }
  - { at: 120s, traffic: later, tasks: 4, failed: 0 }
  - { at: 120s, service: web, running: 4, replicas: 4/4 }
