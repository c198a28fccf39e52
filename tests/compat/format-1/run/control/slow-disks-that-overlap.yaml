name: slow-disks-that-overlap
about: Of two faults that slow a disk down the later one counts as long as it lasts, and then the earlier one again.
cluster: { managers: 1, workers: [ w1 ] }
timeline:
  - { at: 10s, fault: { slow_disk: manager-1, by: 2s, for: 30s } }
  - { at: 15s, fault: { slow_disk: manager-1, by: 5s, for: 1s } }
  - { at: 15500ms, docker: "node update --availability pause w1" }
  - { at: 25s, docker: "node update --availability drain w1" }
  - { at: 45s, docker: "node update --availability active w1" }
until: 60s
expect:
  - { between: [ 20s, 22s ], node: w1, availability: Pause }
  - { between: [ 27s, 28s ], node: w1, availability: Drain }
  - { between: [ 45s, 46s ], node: w1, availability: Active }
