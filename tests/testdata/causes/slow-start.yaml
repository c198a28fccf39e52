name: slow-start
about: A program needs time to listen and has no health check. Its update loses requests; with a health check it loses none.
params: { boot: 25s, check: "" }
cluster: { managers: [manager-1], workers: [w1, w2], settings: { ties: by-id } }
images: { web: { server: { listens_after: "${boot}" } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 -p 8080:8080 ${check} web:1" }
  - { at: 50s, traffic: { name: users, to: "web:8080", through: [manager-1], rate: 5/s, for: 80s } }
  - { at: 60s, docker: "service update -d --image web:2 web" }
until: 150s
