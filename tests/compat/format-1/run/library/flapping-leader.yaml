# Every new leader starts with a clean memory and generous patience. An unstable control plane therefore ends self-healing
# long before it ends itself.
# CLU-045
name: flapping-leader
about: A worker is dead for minutes and its tasks are not replaced, because every new leader starts to wait anew.
seed: 15
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 3 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { crash: w3 } }
  - { at: 65s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 85s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 105s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 125s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 145s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 165s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 185s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
  - { at: 205s, fault: { kill: [ m1, m2, m3 ], containers: survive, for: 1s } }
until: 340s
expect:
  - { at: 59s, service: web, running: 3 }
  - { at: 59s, node: w3, running: 1 }
  - { sometimes: [ 66s, 85s ], cluster: { leader: [ m1, m2, m3 ] }, because: "There is a new leader each time." }
  - { sometimes: [ 66s, 105s ], node: w3, status: Unknown }
  - { sometimes: [ 186s, 205s ], cluster: { leader: [ m1, m2, m3 ] } }
  - { never: [ 60s, 240s ], node: w3, status: Down, because: "An Unknown node is given six heartbeats from each election on." }
  - { at: 240s, node: w3, running: 1, because: "The tasks of an Unknown node are not replaced." }
  - { between: [ 240s, 310s ], node: w3, status: Down, because: "27 to 33 s after the last election." }
  - { by: 320s, service: web, running: 3, because: "Nearly three minutes after the crash at the earliest; a calm leader needs 22 s at most." }
  - { at: 340s, node: w3, running: 0 }
