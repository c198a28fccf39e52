name: scaled-later
about: The node of the only replica crashes; there are more replicas later.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 --constraint node.role==worker --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: manager-1, rate: 50/s, for: 60s } }
  - { at: 20s, fault: { crash: worker-1 } }
  - { at: 60s, docker: "service scale -d web=3" }
until: 120s
