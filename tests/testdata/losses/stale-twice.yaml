name: stale-twice
about: Twice, a node keeps an unreachable backend for a while.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --constraint node.role==worker --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: manager-1, rate: 4/s, for: 190s, connect_timeout: 1s } }
  - { at: 20s, fault: { block: [worker-2, all], port: [4789, 7946], for: 60s } }
  - { at: 130s, fault: { block: [worker-2, all], port: [4789, 7946], for: 60s } }
until: 205s
