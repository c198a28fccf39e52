name: created-without-network
about: A service is removed, and created again without its network.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images:
  web: { server: { calls: ["api:80"] } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name api --network net api
      - service create -d --name web --network net -p 80:80 web
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 100s } }
  - { at: 20s, docker: service rm api }
  - { at: 30s, docker: service create -d --name api api }
until: 120s
