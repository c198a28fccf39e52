name: faults-that-overlap
about: When a fault ends, the other faults of its link stay.
seed: 1
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 10s, fault: { cut: [manager-1, worker-1], for: 60s } }
  - { at: 20s, fault: { block: [manager-1, worker-1], port: 7946, for: 10s } }
  - { at: 65s, fault: { cut: [manager-1, worker-1], for: 20s } }
until: 110s
