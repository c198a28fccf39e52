name: mesh-of-a-forced-cluster
about: A manager that is forced to go on alone leaves the networks of the swarm, and joins them again with its next session.
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: "service create --detach --name web --publish 8080:80 --constraint node.role==worker app:1" }
  - { at: 60s, docker: "swarm init --force-new-cluster" }
  - { at: 180s, traffic: { name: users, to: "web:8080", through: manager-1, rate: 10/s, for: 5s } }
until: 190s
expect:
  - { at: 190s, traffic: users, sent: 50, ok: 50 }
