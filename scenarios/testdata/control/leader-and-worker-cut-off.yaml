# CLU-029: the leader and a worker are cut off together.
name: leader-and-worker-cut-off
seed: 1
cluster:
  managers: [ { name: m1, zone: a, availability: drain }, { name: m2, zone: b, availability: drain }, { name: m3, zone: b, availability: drain } ]
  workers: [ { name: w1, zone: a }, { name: w2, zone: b } ]
timeline:
  - { at: 1s, docker: "service create --name web --replicas 2 nginx" }
  - { at: 60s, fault: { cut: [ a, b ] } }
  - { at: 61s, id: minority, on: m1, docker: "service scale --detach web=5" }
  - { at: 240s, fault: { heal: [ a, b ] } }
until: 400s
expect:
  - { at: 59s, node: w1, running: 1 }
  - { between: [ 69.9s, 80.1s ], command: minority, fails: "node lost leader status", because: "The old leader steps down 10 to 20 s after the cut." }
  - { between: [ 67s, 120s ], cluster: { leader: [ m2, m3 ] } }
  - { between: [ 94s, 155s ], node: w1, status: Down }
  - { by: 170s, service: web, running: 2, because: "The replacement runs in addition to the isolated container." }
  - { at: 230s, service: web, replicas: 3/2 }
  - { by: 390s, node: w1, status: Ready, running: 0 }
  - { by: 390s, service: web, replicas: 2/2, because: "It stops the replaced container." }
  - { at: 400s, service: web, running: 2 }
  - { at: 400s, node: m1, manager: reachable }
