name: port-at-that-time
about: A node leaves the swarm, and later the service no longer publishes its port.
cluster: { managers: 1, workers: 4, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --publish 8080:80 --constraint node.role==worker web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 50/s, for: 80s } }
  - { at: 20s, docker: "node update --availability drain worker-1" }
  - { at: 40s, on: worker-4, docker: "swarm leave" }
  - { at: 60s, docker: "network rm ingress" }
  - { at: 65s, docker: "service update -d --publish-rm 80 web" }
  - { at: 80s, docker: "network rm ingress" }
until: 120s
