name: updates
cluster: { managers: 1 }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 8080:80 web:1" }
  - { at: 5s, traffic: { name: users, to: "web:8080", through: all, rate: 2/s, for: 10s } }
  - { at: 5s, traffic: { name: lost, to: "web:80", through: all, for: 10s, rates: [{ at: 0s, rate: 1/s }, { at: 1m, rate: 9/s }] } }
  - { at: 10s, docker: "service update -d --image web:1 web" }
  - { at: 20s, docker: "service update -d --image web:2 web" }
expect:
  - { traffic: users, failed: 0 }
  - { at: 19s, traffic: users, failed: 0 }
  - { at: 19s, traffic: lost, black_hole: 0 }
  - { at: 19s, traffic: lost, black_hole: 0, ok: 0 }
