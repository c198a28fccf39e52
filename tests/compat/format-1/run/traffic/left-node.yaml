name: left-node
about: What a node that has left the swarm refuses is the doing of its leaving, whatever becomes of the service later.
cluster: { managers: [n1], workers: [n2, n3] }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --constraint node.hostname==n2 --publish 8080:80 --update-order start-first web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [n1, n3], rate: 4/s, for: 40s } }
  - { at: 20s, on: n3, docker: "swarm leave" }
  - { at: 30s, docker: "service update --detach --image web:2 web" }
  - { at: 45s, docker: "service scale web=0" }
until: 60s
