name: call-without-network
about: A program calls a service on another network until its service gets that network.
cluster: { managers: 1, workers: 2 }
images: { web: { server: { takes: 5ms, calls: [{ to: "db:80", retries: 2 }] } } }
timeline:
  - { at: 0s, docker: ["network create -d overlay front", "network create -d overlay back", "service create -d --name web --network front --publish 8080:80 web:1", "service create -d --name db --network back --replicas 2 db:1"] }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 10/s, for: 10s } }
  - { at: 15s, docker: "service update -d --network-add back --update-order start-first web" }
until: 60s
