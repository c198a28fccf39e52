name: request-chain
about: web calls api, api calls db. A failure at the end of the chain fails the first request, and the report shows the reason.
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
images:
  web: { server: { takes: 2ms, calls: ["api:80"] } }
  api: { server: { takes: 3ms, calls: [{ to: "tasks.db:5432", timeout: 1s }] } }
timeline:
  - { at: 0s, docker: ["network create -d overlay inner", "service create --name db --network inner db", "service create --name api --network inner --replicas 2 api", "service create --name web --network inner --replicas 2 --publish 8080:80 web"] }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: n1, rate: 20/s, for: 20s } }
  - { at: 10s, traffic: { name: jobs, to: "db:5432", from: web, users: 3, think: 0.5s, dns: cached, for: 20s } }
  - { at: 20s, fault: { kill_task: db.1 } }
expect:
  - { over: [10s, 20s], traffic: users, failed: 0 }
  - { at: 30s, traffic: users, unresolved: { min: 95, max: 125 }, black_hole: { max: 1 } }
  - { at: 30s, traffic: "api->db", unresolved: { min: 95, max: 125 } }
