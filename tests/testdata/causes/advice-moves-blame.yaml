name: advice-moves-blame
about: From 100 s on, every request fails because db is gone. No advice saves those of the second crash.
cluster: { managers: [m1], workers: [w1, w2] }
images: { web: { server: { calls: ["db:5432"] } } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name db --network net --constraint node.hostname==m1 db
      - service create -d --name web --network net -p 80:80 --constraint node.hostname==m1 web
  - { at: 10s, traffic: { name: users, to: "web:80", through: [w1, w2], rate: 10/s, for: 160s } }
  - { at: 20s, fault: { crash: w1, for: 60s } }
  - { at: 100s, docker: "service scale -d db=0" }
  - { at: 120s, fault: { crash: w2, for: 30s } }
until: 190s
