name: correct
about: Each entry looks like a mistake, and is none.
params: { tag: "1", image: "shop/web:${tag}", known: postgres }
cluster:
  managers: [{ name: m1, labels: { db1: "true" } }]
  workers: [{ name: w1, labels: { db2: "true" } }]
images:
  index.docker.io/shop/web: { start: 1s }
  shop/db: { like: "${known}" }
timeline:
  - { at: 0s, fault: { registry: docker.io, for: 1s } }
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.labels.busy!=yes ${image}" }
  - { at: 2s, docker: "service create -d --name db --replicas 0 --constraint node.labels.db1==true shop/db" }
  - { at: 10s, docker: "node update --label-add busy=yes w1" }
  - { at: 12s, docker: "node update --label-rm busy w1" }
  - { at: 12s, id: refused, docker: "service rm other" }
  - { at: 15s, fault: { push: "${image}" } }
  - { at: 16s, docker: "service update -d --image ${image} web" }
  - { at: 30s, traffic: { name: users, to: "web:80", through: m1, rate: 2/s, for: 20s } }
  - { at: 30s, every: 10s, fault: { crash: w1 } }
  - { at: 55s, fault: { restart: all } }
  - { at: 55s, fault: { thaw: m1 }, allow_no_effect: true }
  - { at: 55s, docker: "service rm db" }
until: 60s
expect:
  - { command: refused, fails: not found }
  - { never: [0s, 30s], service: web, update: paused }
  - { over: [52s, 58s], traffic: users, sent: 0 }
  - { at: 60s, service: db, alive: 0 }
