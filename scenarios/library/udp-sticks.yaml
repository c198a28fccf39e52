# For the kernel, all datagrams from one client port are one flow, which stays with its backend. The client is not told
# when the backend ends.
name: udp-sticks
about: A client that keeps its UDP port stays with its backend, even a dead one, until the receiving node learns about its end. Datagrams from new ports go to other backends.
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
  - { at: 60s, fault: { crash: { host_of: dns.1 } } }
  - { at: 100s, docker: "service update --detach --force dns" }
until: 150s
expect:
  - { at: 59s, traffic: one-port, tasks: 1, failed: 0, because: "A flow stays with its backend, so new replicas do not receive any of it." }
  - { at: 59s, traffic: new-ports, tasks: 6, failed: 0, because: "Datagrams from a new port are balanced again." }
  - { over: [ 60s, 65s ], traffic: one-port, ok: 0, black_hole: 50, because: "Its backend was dns.1, and the client is not told." }
  - { over: [ 60s, 65s ], traffic: new-ports, ok: { min: 30 }, black_hole: { min: 10, max: 20 }, because: "Two of six backends are gone." }
  - { over: [ 70s, 100s ], traffic: one-port, failed: 0, because: "The load balancer has dropped the dead backend and its flow." }
  - { over: [ 100s, 140s ], traffic: new-ports, failed: 0, because: "A backend that leaves during an update gets no new flows." }
  - { over: [ 100s, 140s ], traffic: one-port, black_hole: { min: 1, max: 12 }, because: "A flow stays until its backend has ended, and the first datagram after that is dropped." }
  - { over: [ 60s, 70s ], traffic: retrying, failed: { max: 8 }, because: "A retry uses a new port, and few requests reach a dead backend three times." }
