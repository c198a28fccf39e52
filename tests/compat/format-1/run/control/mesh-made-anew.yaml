# spec networking 3.3, 3.6
name: mesh-made-anew
about: The network of the routing mesh is removed and made anew. A node opens the ports of services when something happens to it, not before.
cluster: { managers: 1, workers: 3 }
timeline:
  - { at: 1s, docker: "network rm ingress" }
  - { at: 10s, docker: "network create --driver overlay --ingress mesh" }
  - { at: 20s, docker: "service create --detach --name web --constraint node.hostname==worker-1 --publish 8080:80 nginx" }
  - { at: 40s, traffic: { name: users, to: "web:8080", through: [ worker-2 ], rate: 5/s, for: 20s } }
  - { at: 50s, docker: "node update --label-add awake=yes worker-2" }
until: 65s
expect:
  - { over: [ 40s, 50s ], traffic: users, ok: 0 }
  - { over: [ 51s, 60s ], traffic: users, failed: 0 }
