# A short scenario with a fault, an update and a refused command. The tests of the judge use its recording.
name: quick-check
cluster: { managers: [{ name: master, availability: drain }], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: service create --name web --replicas 2 web:1 }
  - { at: 10s, docker: service update --image web:2 web }
  - { at: 30s, fault: { crash: w2 } }
  - { at: 31s, id: refused, docker: node demote master }
until: 70s
expect:
  - { at: 9s, service: web, running: 2 }
  - { always: [10s, 70s], service: web, running: { min: 1 } }
  - { by: 29s, service: web, update: completed }
  - { command: refused, fails: the last manager }
  - { between: [39s, 47s], node: w2, status: Down }
  - { never: [0s, 70s], node: w1, status: Down }
  - { at: 70s, node: w1, running: 2 }
