name: names-of-other-networks
about: Clients use names of networks that they or the service are not attached to.
cluster: { managers: 1, workers: 3 }
timeline:
  - { at: 0s, docker: ["network create -d overlay front", "network create -d overlay back", "service create -d --name web --network front --network back --replicas 2 web:1", "service create -d --name db --network name=back,alias=database --replicas 2 db:1", "service create -d --name lone --network front --replicas 1 lone:1"] }
  - { at: 10s, traffic: { name: t1, to: "db:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t2, to: "db.back:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t3, to: "database:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t4, to: "tasks.database.back:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t5, to: "db:80", from: lone, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t6, to: "db.front:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t7, to: "web:80", from: web, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: t8, to: "web:80", from: db, rate: 10/s, for: 10s } }
until: 60s
