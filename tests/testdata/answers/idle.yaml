name: idle-connections
cluster: { managers: 3, workers: 2, settings: { ties: by-id } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create --name api --network net --replicas 2 myapi
      - service create --name web --network net myweb
  - { at: 30s, traffic: { name: pool, from: web, to: "api:80", users: 3, think: { uniform: [1m, 25m] }, keep_alive: true, for: 2h } }
until: 2h2m
