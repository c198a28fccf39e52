name: two-writers-then-moved
about: A start-first update damages the data. Then the task leaves the damaged volume.
cluster: { managers: [m1], workers: [w1, w2] }
images:
  web: { data: { volumes: [/data], second_writer: damages }, server: { listens_after: 6s } }
timeline:
  - { at: 0s, docker: node update --availability pause w2 }
  - { at: 1s, docker: "service create -d --name web -p 80:80 --mount source=data,target=/data --constraint node.role==worker --update-order start-first web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 100s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 55s, docker: node update --availability active w2 }
  - { at: 60s, docker: node update --availability drain w1 }
until: 120s
