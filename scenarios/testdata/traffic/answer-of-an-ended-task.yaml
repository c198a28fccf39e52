# api is removed while its answers wait for a frozen caller and for a frozen entry node. They end with its container.
name: answer-of-an-ended-task
cluster: { managers: 1, workers: [w1, w2] }
images:
  web: { server: { calls: ["api:80"] } }
  api: { server: { takes: 300ms } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name api --network net --constraint node.hostname==w1 -p 81:80 api
      - service create -d --name web --network net --constraint node.hostname==w2 -p 80:80 web
  - { at: 20s, traffic: { name: users, to: "web:80", through: [w2], rate: 1/s, for: 1s } }
  - { at: 20s, traffic: { name: direct, to: "api:81", through: [w2], rate: 1/s, for: 1s } }
  - { at: 20.1s, docker: "service rm api" }
  - { at: 20.12s, fault: { freeze: w2, for: 5s } }
until: 40s
expect:
  - { at: 40s, traffic: "web->api", ok: 0, failed: 1 }
  - { at: 40s, traffic: direct, ok: 0, failed: 1 }
