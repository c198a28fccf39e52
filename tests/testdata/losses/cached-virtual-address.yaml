name: cached-virtual-address
about: The only replica is updated while a client caches the virtual address.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: ["network create -d overlay n", "service create -d --name web --network n --replicas 1 web:1", "service create -d --name api --network n --replicas 1 api:1"] }
  - { at: 10s, traffic: { name: cached, to: "api:80", from: web, rate: 50/s, for: 30s, dns: cached, connect_timeout: 1s, timeout: 2s } }
  - { at: 10s, traffic: { name: fresh, to: "api:80", from: web, rate: 50/s, for: 30s, connect_timeout: 1s, timeout: 2s } }
  - { at: 20s, docker: "service update -d --image api:2 api" }
until: 60s
