name: seat-that-was-never-given
about: Two managers change the members at once on slow disks. The later change is dropped without a word, so whoever wanted to join waits for its place in vain, and the engine says so.
cluster: { managers: 5, workers: [ w1, { name: x, swarm: false } ] }
timeline:
  - { at: 9s, fault: { slow: [ x, manager-1 ], by: 4s, one_way: true, for: 40s } }
  - { at: 10s, on: x, docker: "swarm join --token manager-token manager-1" }
  - { at: 22s, docker: "node demote manager-5" }
  - { at: 22003ms, fault: { slow_disk: [ manager-2, manager-3, manager-4, manager-5 ], by: 10s, for: 15s } }
  - { at: 200s, id: state, on: x, docker: "info" }
  - { at: 201s, id: again, on: x, docker: [ "swarm leave --force", "swarm join --token manager-token manager-1" ] }
until: 230s
expect:
  - { sometimes: [ 201s, 230s ], node: "x#2", status: Ready }
