# A manager that leads Raft and has not applied its first entry yet gives the root certificate to everybody, refuses what
# it always refuses, and writes nothing (spec control-plane 3.2, 8.3).
name: asked-while-starting
about: The disk of the only manager is slow, so that it takes long between its election and its first write.
cluster: { managers: 1, workers: [ w1, { name: guest, swarm: false } ] }
timeline:
  - { at: 1s, docker: "service create --detach --name web nginx" }
  - { at: 5s, fault: { slow_disk: manager-1, by: 15s } }
  - { at: 6s, fault: { kill: manager-1, containers: survive } }
  - { at: 7s, fault: { restart: manager-1 } }
  - { at: 24s, id: missing, docker: "service rm nosuch" }
  - { at: 24s, id: idle, docker: "node promote manager-1" }
  - { at: 24s, id: writes, docker: "service scale --detach web=2" }
  - { at: 24s, id: join, on: guest, docker: "swarm join --token worker-token manager-1:2377" }
until: 60s
expect:
  - { command: missing, fails: "service nosuch not found" }
  - { command: idle, prints: "is already a manager" }
  - { command: writes, fails: "node lost leader status" }
  - { command: join, fails: "CA signer is stopped" }
