name: node-crash
about: A share of new connections times out until gossip drops the node. Clients of the node itself get no answer (NET-114).
cluster: { managers: [n1], workers: [n2, n3, n4, n5], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 5 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [n1, n2], rate: 50/s, for: 50s } }
  - { at: 10s, traffic: { name: there, to: "web:8080", through: n5, rate: 10/s, for: 50s } }
  - { at: 10s, traffic: { name: retrying, to: "web:8080", through: [n1, n5], connect_timeout: 1s, retries: 2, rate: 10/s, for: 50s } }
  - { at: 10s, traffic: { name: balanced, to: "web:8080", through: [n1, n5], check: { every: 1s, falls: 2 }, rate: 10/s, for: 50s } }
  - { at: 20s, fault: { crash: n5 } }
expect:
  - { over: [10s, 20s], traffic: users, failed: 0 }
  - { over: [20s, 25s], traffic: users, black_hole: { min: 18, max: 24 }, entry_down: 0 }
  - { over: [33s, 60s], traffic: users, failed: 0 }
  - { over: [20s, 60s], traffic: there, entry_down: 400 }
  - { over: [10s, 60s], traffic: retrying, failed: { max: 8 } }
  - { over: [23s, 60s], traffic: balanced, entry_down: 0 }
