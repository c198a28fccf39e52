# Faults of several links have one name, and a repair says what works again.
name: faults-of-links
cluster: { managers: 1, workers: 3 }
timeline:
  - { at: 10s, fault: { cut: [ [ worker-1, worker-2 ], [ manager-1, worker-3 ] ], for: 1s } }
  - { at: 20s, fault: { block: [ worker-2, all ], port: 7946, for: 1s } }
  - { at: 30s, fault: { block: [ worker-1, worker-2 ], port: 4789, for: 1s } }
  - { at: 40s, fault: { gossip_loss: [ worker-1, worker-2 ], rate: 10%, for: 1s } }
until: 50s
