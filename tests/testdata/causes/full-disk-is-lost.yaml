# A new disk is not full.
name: full-disk-is-lost
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --mode global web:1 }
  - { at: 5s, fault: { disk_full: w1 } }
  - { at: 10s, fault: { lose_disk: w1, for: 5s } }
until: 100s
