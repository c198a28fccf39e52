name: closed-before
about: A port that was closed before an engine ended is not closed because of that. The port of a container that ends with the engine is.
cluster: { managers: [n1], workers: [n2, n3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --constraint node.role==worker --publish published=8080,target=80,mode=host app" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [n2, n3], rate: 4/s, for: 30s } }
  - { at: 20s, docker: "service scale --detach web=1" }
  - { at: 30s, fault: { kill: [n2, n3] } }
until: 45s
