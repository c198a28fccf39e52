name: every-node-answers
about: Each node forwards to each task and rotates on its own, also drained, paused and empty ones (NET-101 to NET-106).
cluster:
  managers: [n1]
  workers: [n2, { name: n3, availability: drain }, { name: n4, availability: pause }]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.hostname==n2 --publish 8080:80 nginx" }
  - { at: 0.2s, traffic: { name: early, to: "web:8080", through: all, rate: 4/s, for: 0.25s } }
  - { at: 10s, traffic: { name: one, to: "web:8080", through: n1, rate: 6/s, for: 1s } }
  - { at: 10s, traffic: { name: two, to: "web:8080", through: n2, rate: 6/s, for: 1s } }
  - { at: 10s, traffic: { name: drained, to: "web:8080", through: n3, rate: 6/s, for: 1s } }
  - { at: 10s, traffic: { name: paused, to: "web:8080", through: n4, rate: 6/s, for: 1s } }
  - { at: 20s, traffic: { name: unpublished, to: "web:9999", through: all, rate: 4/s, for: 1s } }
expect:
  - { at: 2s, traffic: early, refused: 1, sent: 1 }
  - { at: 12s, traffic: one, ok: 6, tasks: 2 }
  - { at: 12s, traffic: drained, ok: 6, tasks: 2 }
  - { at: 12s, traffic: paused, ok: 6, tasks: 2 }
  - { at: 22s, traffic: unpublished, refused: 4 }
