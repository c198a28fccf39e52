name: data-and-outages
about: A drain moves a database away from its volume, a disk is lost, and a release exits. No traffic shows any of it.
cluster: { managers: [m1], workers: [w1, w2] }
images:
  db: { data: { paths: [/data] } }
  "web:2": { exit: { code: 1, after: 10s } }
timeline:
  - at: 0s
    docker:
      - service create -d --name db --constraint node.role==worker --mount src=db,dst=/data db
      - service create -d --name web --constraint node.role==manager web:1
  - { at: 10s, docker: "service create -d --name files --constraint node.hostname==w2 --mount src=files,dst=/data db" }
  - { at: 20s, docker: node update --availability drain w1 }
  - { at: 30s, docker: service update -d --image web:2 web }
  - { at: 90s, fault: { lose_disk: w2 } }
until: 120s
