name: wrong-port-in-update
about: No version of the program listens on the published port, so the update is not to blame.
cluster: { managers: 1, settings: { ties: by-id } }
images: { app: { server: { ports: [8080] } } }
timeline:
  - { at: 0s, docker: "service create -d --name app -p 80:80 --update-order start-first app:1" }
  - { at: 10s, traffic: { name: users, to: "app:80", through: all, rate: 5/s, for: 30s } }
  - { at: 20s, docker: "service update -d --image app:2 app" }
until: 45s
