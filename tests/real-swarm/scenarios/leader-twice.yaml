# The target `leader` means whoever leads at that time, and the repair finds the same host again.
name: leader-twice
cluster: { managers: [m1, m2, m3] }
timeline:
  - { at: 10s, fault: { stop: leader, for: 50s } }
  - { at: 110s, fault: { crash: leader } }
until: 200s
expect:
  - { between: [10s, 60s], cluster: { leader: [m2, m3] } }
  - { by: 109s, node: m1, status: Ready }
  - { sometimes: [110s, 130s], cluster: { leader: none } }
  - { at: 200s, cluster: { leader: [m1, m2, m3], ready: 2 } }
