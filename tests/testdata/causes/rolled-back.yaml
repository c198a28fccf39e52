name: rolled-back
about: A paused update is rolled back by hand.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3], settings: { ties: by-id } }
images: { "web:2": { exit: { code: 1, after: 2s } } }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --replicas 2 web:1" }
  - { at: 30s, docker: "service update -d --image web:2 web" }
  - { at: 60s, docker: service rollback -d web }
until: 100s
