name: slow-release
about: Only the new version starts slowly.
cluster: { managers: [m1, m2, m3], workers: [w1, w2], settings: { ties: by-id } }
images: { "web:2": { server: { listens_after: 15s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 -p 80:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 100s } }
  - { at: 30s, docker: "service update -d --image web:2 web" }
until: 120s
