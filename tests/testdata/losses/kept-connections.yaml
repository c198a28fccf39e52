name: kept-connections
about: Clients keep connections to nodes that freeze and restart.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [worker-1, worker-2], users: 10, think: 500ms, keep_alive: true, for: 80s, timeout: 3s, connect_timeout: 1s } }
  - { at: 20s, fault: { freeze: worker-1, for: 20s } }
  - { at: 60s, fault: { kill: worker-2, for: 10s } }
until: 100s
