# CLU-010: within 64 s all other nodes are back, and none of them was ever Down.
name: restarted-leader
seed: 1
cluster: { managers: 3, workers: 5 }
timeline:
  - { at: 30s, fault: { stop: manager-1 } }
  - { at: 100s, fault: { restart: manager-1 } }
until: 150s
expect:
  - { by: 94s, node: manager-2, status: Ready }
  - { never: [ 0s, 100s ], node: manager-2, status: Down }
  - { by: 94s, node: manager-3, status: Ready }
  - { never: [ 0s, 100s ], node: manager-3, status: Down }
  - { by: 94s, node: worker-1, status: Ready }
  - { never: [ 0s, 100s ], node: worker-1, status: Down }
  - { by: 94s, node: worker-2, status: Ready }
  - { never: [ 0s, 100s ], node: worker-2, status: Down }
  - { by: 94s, node: worker-3, status: Ready }
  - { never: [ 0s, 100s ], node: worker-3, status: Down }
  - { by: 94s, node: worker-4, status: Ready }
  - { never: [ 0s, 100s ], node: worker-4, status: Down }
  - { by: 94s, node: worker-5, status: Ready }
  - { never: [ 0s, 100s ], node: worker-5, status: Down }
  - { at: 150s, cluster: { ready: 8 } }
