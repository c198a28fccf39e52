name: hanging-call
about: A release of api hangs, and is rolled back by hand.
cluster: { managers: [m1], workers: [w1, w2] }
images:
  web: { server: { calls: ["api:80"] } }
  "api:2": { server: { hangs_after: 10s } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name api --network net --update-order start-first --rollback-order start-first api:1
      - service create -d --name web --network net -p 80:80 web
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 150s } }
  - { at: 20s, docker: "service update -d --image api:2 api" }
  - { at: 120s, docker: "service rollback -d api" }
until: 180s
