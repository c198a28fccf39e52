# Something for every table: overload, retries, a job that waits for room, a new leader, and a name that is used twice.
name: mixed
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
images:
  app: { server: { takes: 100ms, at_once: 1, queue: 20 } }
  batch: { exit: { code: 0, after: 10s } }
  broken: { exit: { code: 1, after: 2s } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --constraint node.role==worker -p 80:80 app" }
  - { at: 1s, docker: "service create -d --name batch --mode replicated-job --replicas 3 --reserve-cpu 3 --constraint node.hostname==w1 batch" }
  - { at: 2s, docker: "service create -d --name twice broken" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [m2], rate: 16/s, for: 90s, retries: 1 } }
  - { at: 5s, traffic: { name: probe, to: "web:80", through: [w2], rate: 1/s, for: 60s } }
  - { at: 20s, docker: "service rm twice" }
  - { at: 21s, fault: { crash: w2 } }
  - { at: 25s, docker: "service create -d --name twice nginx" }
  - { at: 50s, fault: { crash: m1 } }
until: 94500ms
