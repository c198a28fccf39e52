name: election-after-a-jump
about: A manager with a new address never finds its leader, and begins another election just after a jump of fast-forward.
seed: 7
cluster: { managers: [m1, m2, m3], workers: 2, settings: { fast_forward: true } }
timeline:
  - { at: 2s, fault: { crash: m3 } }
  - { at: 32s, fault: { restart: m3, ip: 172.31.9.9 } }
until: 3h
