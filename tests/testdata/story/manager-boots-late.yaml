name: manager-boots-late
cluster: { managers: [m1, m2, m3] }
timeline:
  - { at: 10s, fault: { crash: m3, for: 60s } }
until: 180s
