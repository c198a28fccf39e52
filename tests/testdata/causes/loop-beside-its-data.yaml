name: loop-beside-its-data
about: A task moves to an empty volume. Its successors return, and cannot read the old one.
cluster: { managers: [m1], workers: [w1, w2] }
images:
  web: { data: { volumes: [/data], reads: same_major } }
timeline:
  - { at: 0s, docker: "service create -d --name web --mount source=data,target=/data --constraint node.hostname==w1 web:1" }
  - { at: 20s, docker: "service update -d --image web:2 --constraint-rm node.hostname==w1 --constraint-add node.hostname==w2 web" }
  - { at: 60s, docker: "service update -d --constraint-rm node.hostname==w2 --constraint-add node.hostname==w1 web" }
until: 120s
