name: update-of-one
about: With stop-first, a single replica is missing until its successor runs; with start-first, it never is (NET-141, NET-142).
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
images: { app: { server: { takes: 20ms } } }
timeline:
  - { at: 0s, docker: "service create --name a --publish 8080:80 app" }
  - { at: 0s, docker: "service create --name b --publish 9090:80 --update-order start-first app" }
  - { at: 10s, traffic: { name: stop-first, to: "a:8080", through: all, rate: 100/s, for: 30s } }
  - { at: 10s, traffic: { name: start-first, to: "b:9090", through: all, rate: 100/s, for: 30s } }
  - { at: 20s, docker: "service update --force a" }
  - { at: 20s, docker: "service update --force b" }
expect:
  - { at: 40s, traffic: stop-first, refused: { min: 250, max: 280 }, black_hole: 0, timeout: 0 }
  - { at: 40s, traffic: start-first, failed: 0 }
