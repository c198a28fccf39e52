name: full-followers
about: The disks of both followers are full, so the next write costs the leader its quorum.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 0s, docker: "service create -d --name web web" }
  - { at: 20s, fault: { disk_full: m2 } }
  - { at: 25s, fault: { disk_full: m3 } }
  - { at: 30s, docker: service scale -d web=2 }
until: 120s
