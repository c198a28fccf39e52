name: deaf-in-update
about: A node that does not learn about an update keeps sending to the old tasks. The fault that blocks the news is to blame.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --constraint node.hostname==worker-2 --publish 8080:80 --update-order start-first web:1" }
  - { at: 10s, traffic: { name: killed, to: "web:8080", through: worker-3, rate: 10/s, for: 50s, timeout: 2s } }
  - { at: 10s, traffic: { name: left, to: "web:8080", through: worker-1, rate: 10/s, for: 50s } }
  - { at: 18s, on: worker-1, docker: "swarm leave" }
  - { at: 20s, fault: { kill: worker-3, for: 30s } }
  - { at: 22s, docker: "service update -d --image web:2 web" }
until: 70s
