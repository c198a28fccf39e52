# To the kernel a port of a client is a flow, which stays where it is, and nobody tells a client that its backend has ended.
name: udp-sticks
about: A client that keeps its UDP port stays at its backend, dead or alive, until the node that it sends to has heard of the end. What comes from new ports goes elsewhere.
seed: 38
cluster:
  managers: [ { name: master } ]
  workers: [ { name: worker1 }, { name: worker2 }, { name: worker3 } ]
images:
  resolver: { server: { ports: [ 53/udp ], takes: 2ms } }
timeline:
  - { at: 0s, docker: "service create --name dns --replicas 1 --constraint node.role==worker --publish 53:53/udp resolver" }
  - { at: 10s, traffic: { name: one-port, to: "dns:53/udp", through: [ master ], rate: 10/s, keep_alive: true, timeout: 1s, for: 130s } }
  - { at: 10s, traffic: { name: new-ports, to: "dns:53/udp", through: [ master ], rate: 10/s, timeout: 1s, for: 130s } }
  - { at: 10s, traffic: { name: retrying, to: "dns:53/udp", through: [ master ], rate: 10/s, keep_alive: true, timeout: 1s, retries: 2, for: 130s } }
  - { at: 30s, docker: "service scale --detach dns=6" }
  - { at: 60s, fault: { crash: worker1 } }
  - { at: 100s, docker: "service update --detach --force dns" }
until: 150s
expect:
  - { at: 59s, traffic: one-port, tasks: 1, failed: 0, because: "A flow stays where it is: new replicas get nothing of it." }
  - { at: 59s, traffic: new-ports, tasks: 6, failed: 0, because: "What comes from a new port is balanced anew." }
  - { over: [ 60s, 65s ], traffic: one-port, ok: 0, black_hole: 50, because: "Its backend is gone with worker1, and nobody says so." }
  - { over: [ 60s, 65s ], traffic: new-ports, ok: { min: 30 }, black_hole: { min: 10, max: 20 }, because: "Two backends of six are gone." }
  - { over: [ 70s, 100s ], traffic: one-port, failed: 0, because: "The load balancer has dropped the dead backend, and with it the flow." }
  - { over: [ 100s, 140s ], traffic: new-ports, failed: 0, because: "Whoever takes leave in an orderly update gets nothing new." }
  - { over: [ 100s, 140s ], traffic: one-port, black_hole: { min: 1, max: 12 }, because: "A flow stays until its backend has ended, and the datagram that finds it deleted is dropped." }
  - { over: [ 60s, 70s ], traffic: retrying, failed: { max: 8 }, because: "A retry comes from a new port, and few meet a dead backend three times." }
