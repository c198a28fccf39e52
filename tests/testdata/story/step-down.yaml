name: step-down
about: The reasons why managers step down and ask for votes.
seed: 4
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 10s, fault: { cut: [manager-1, all], for: 40s } }
  - { at: 100s, fault: { crash: [manager-2, manager-3], for: 60s } }
until: 200s
