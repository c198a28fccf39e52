name: update-without-database
about: A harmless update meets a database that a crash has taken away.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3], settings: { ties: by-id } }
images: { web: { needs: ["db:5432"], server: { calls: ["db:5432"] } } }
timeline:
  - { at: 0s, docker: network create -d overlay net }
  - { at: 1s, docker: service create -d --name db --network net --constraint node.hostname==w1 db }
  - { at: 1s, docker: "service create -d --name web -p 80:80 --replicas 2 --network net web" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 110s } }
  - { at: 30s, fault: { crash: w1, for: 60s } }
  - { at: 50s, docker: service update -d --force web }
until: 120s
