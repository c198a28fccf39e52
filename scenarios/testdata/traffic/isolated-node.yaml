name: isolated-node
about: An isolated node keeps sending connections to unreachable backends for long, and then only uses its own task. The others drop it within seconds (NET-118).
cluster: { managers: [{ name: n1, availability: drain }], workers: [n2, n3, n4, n5] }
timeline:
  - { at: 0s, docker: "service create --name web --mode global --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: at-n2, to: "web:8080", through: n2, rate: 40/s, for: 110s } }
  - { at: 10s, traffic: { name: at-n3, to: "web:8080", through: n3, rate: 40/s, for: 110s } }
  - { at: 20s, fault: { cut: [n2, all] } }
expect:
  - { over: [20s, 40s], traffic: at-n2, black_hole: { min: 580, max: 620 } }
  - { over: [90s, 120s], traffic: at-n2, failed: 0, sent: 1200 }
  - { over: [20s, 25s], traffic: at-n3, black_hole: { min: 34, max: 38 } }
  - { over: [33s, 120s], traffic: at-n3, failed: 0 }
