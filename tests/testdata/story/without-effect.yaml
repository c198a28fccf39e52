# Faults that do not change anything.
name: without-effect
cluster: { managers: 1, workers: [ { name: w1, zone: az1 }, { name: w2, zone: az2 } ], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 10s, fault: { kill_task: web.1 } }
  - { at: 10s, fault: { kill_task: web.1 } }
  - { at: 20s, fault: { heal: [ w1, w2 ] } }
  - { at: 21s, fault: { cut: [ w1, w2 ], one_way: true } }
  - { at: 22s, fault: { cut: [ w1, w2 ], one_way: true } }
  - { at: 23s, fault: { cut: [ w1, w2 ] } }
  - { at: 24s, fault: { heal: [ az1, az2 ] } }
  - { at: 25s, fault: { heal: [ w1, w2 ] } }
  - { at: 26s, fault: { block: [ w1, w2 ], port: 2377 } }
  - { at: 27s, fault: { block: [ w1, w2 ], port: 2377 } }
  - { at: 28s, fault: { block: [ w1, w2 ], port: 7946 } }
  - { at: 29s, fault: { loss: [ az1, az2 ], rate: 0% } }
  - { at: 29.5s, fault: { heal: [ manager-1, all ] } }
  - { at: 30s, fault: { slow_disk: [ w1, manager-1 ], by: 1ms } }
until: 31s
