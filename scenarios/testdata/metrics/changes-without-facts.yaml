name: changes-without-facts
about: No fact says that a manager turns Unreachable or that a request is answered, yet spans see both.
cluster: { managers: [m1, m2, m3] }
timeline:
  - { at: 0s, docker: "service create --name web --publish 8080:80 --constraint node.hostname==m1 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [m1], rate: 50/s, for: 10s } }
  - { at: 30s, fault: { crash: m3 } }
until: 60s
expect:
  - { sometimes: [30s, 45s], node: m3, status: Ready, manager: Unreachable }
  - { sometimes: [10s, 25s], traffic: users, ok: 123 }
  - { between: [10s, 25s], traffic: users, sent: 77, ok: 76 }
