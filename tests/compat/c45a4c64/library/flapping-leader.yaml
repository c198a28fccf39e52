# Every new leader starts without knowledge about the nodes and waits longer than usual. So an unstable control plane
# prevents the replacement of tasks long before it fails itself.
# CLU-045
name: flapping-leader
about: A worker is dead for minutes, but its tasks are not replaced, because every new leader starts to wait again.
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
  - { never: [ 60s, 240s ], node: w3, status: Down, because: "After each election, an Unknown node has six heartbeat periods to register." }
  - { at: 240s, node: w3, running: 1, alive: 0, because: "The tasks of an Unknown node are not replaced." }
  - { between: [ 240s, 310s ], node: w3, status: Down, because: "27 to 33 s after the last election." }
  - { by: 320s, service: web, running: 3, because: "At least almost three minutes after the crash; a stable leader needs at most 22 s." }
  - { at: 340s, node: w3, running: 0 }
