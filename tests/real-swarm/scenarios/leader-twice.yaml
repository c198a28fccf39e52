# The target `leader` means whoever leads at that time, and the repair finds the same host again.
name: leader-twice
cluster: { managers: [m1, m2, m3] }
timeline:
  - { at: 0s, docker: service create --name web --replicas 3 web }
  - { at: 20s, fault: { crash: leader, for: 60s } }
  - { at: 120s, fault: { stop: leader, for: 60s } }
until: 240s
expect:
  - { between: [20s, 80s], cluster: { leader: [m2, m3] } }
  - { by: 119s, node: m1, status: Ready, manager: Reachable }
  - { sometimes: [120s, 180s], cluster: { ready: 2 } }
  - { at: 240s, cluster: { ready: 3 } }
  - { at: 240s, service: web, running: 3 }
