name: destroyed-then-moved
about: A disk is lost, and two updates move the service afterwards.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3] }
images: { db: { data: { volumes: [/data] } } }
timeline:
  - { at: 1s, docker: "service create -d --name web --constraint node.hostname==w1 --mount type=volume,src=pg,dst=/data db" }
  - { at: 30s, fault: { lose_disk: w1 } }
  - { at: 60s, docker: service update -d --constraint-rm node.hostname==w1 web }
  - { at: 90s, docker: service update -d --update-order start-first --force web }
until: 120s
