name: loop-after-crash
about: A bad release ends every 20 s. A host crashes for a short time.
cluster: { managers: [m1], workers: [w1, w2] }
images: { "web:2": { exit: { code: 1, after: 20s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker web:1" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 590s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 60s, fault: { crash: w1, for: 30s } }
until: 600s
