name: first-manager-survived
about: The leader survives the crash of one follower, and steps down after that of the other.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 1s, docker: service create -d --name web --constraint node.hostname==w1 web }
  - { at: 25s, fault: { crash: m2, for: 60s } }
  - { at: 30s, fault: { crash: m3 } }
until: 170s
