name: shared-leak
about: Both versions leak, and the limit comes before the second one.
cluster: { managers: [m1], workers: [w1, w2, w3], settings: { ties: by-id } }
images: { app: {memory: {start: 100M, grows: 4M/s}} }
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 2s, docker: "service create -d --name web --network n --replicas 2 -p 80:80 --constraint node.role==worker app:1" }
  - { at: 20s, traffic: { name: u, to: "web:80", through: [m1], rate: 4/s, for: 150s } }
  - { at: 40s, docker: "service update -d --limit-memory 200M web" }
  - { at: 80s, docker: "service update -d --image app:2 web" }
