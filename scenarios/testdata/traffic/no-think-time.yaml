# Users who do not think let time pass, even if they are refused or answered at once.
name: no-think-time
cluster: { managers: [m1] }
images: { instant: { server: { takes: 0s } } }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 instant" }
  - { at: 10s, traffic: { name: refused, to: "web:81", through: [m1], users: 1, think: 0s, for: 1s } }
  - { at: 10s, traffic: { name: hasty, to: "web:81", through: [m1], users: 1, think: 1ns, for: 1s } }
  - { at: 10s, traffic: { name: answered, to: "web:80", through: [m1], users: 1, think: 0s, for: 100ms } }
until: 12s
expect:
  - { at: 12s, traffic: refused, refused: 1000 }
  - { at: 12s, traffic: hasty, refused: 1000 }
  - { at: 12s, traffic: answered, ok: 1000 }
