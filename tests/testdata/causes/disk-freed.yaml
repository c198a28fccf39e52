name: disk-freed
about: A manager stops for a full disk, and is back long since.
cluster: { managers: [m1, m2, w1], settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: service create -d --name web web }
  - { at: 20s, fault: { disk_full: w1, for: 20s } }
  - { at: 25s, docker: service scale -d web=2 }
until: 100s
