# A node loses power. A SYN that is repeated after the removal of its backend reaches another one, and a kept connection
# is reset.
name: retransmissions
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 -p 80:80 web" }
  - { at: 5s, traffic: { name: kept, to: "web:80", through: [m1], users: 3, think: 100ms, keep_alive: true, timeout: 20s, for: 7s } }
  - { at: 10s, traffic: { name: old-kernel, to: "web:80", through: [m1], rate: 9/s, for: 10s } }
  - { at: 10s, traffic: { name: new-kernel, to: "web:80", through: [w1], rate: 9/s, for: 10s, retransmission: linux-6.12 } }
  - { at: 11s, fault: { crash: w2 } }
until: 40s
expect:
  - { at: 40s, traffic: old-kernel, black_hole: { min: 3, max: 14 }, max: { min: 3s, max: 3100ms } }
  - { at: 40s, traffic: new-kernel, black_hole: { max: 11 }, max: { min: 4s, max: 4100ms } }
  - { at: 40s, traffic: kept, reset: 1, black_hole: 0 }
