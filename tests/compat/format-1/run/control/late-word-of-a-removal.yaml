name: late-word-of-a-removal
about: A manager is demoted and promoted again. An answer to its first life comes late, and does not end the second one.
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 10s, fault: { slow: [ m2, m1 ], by: 20s, one_way: true, for: 1500ms } }
  - { at: 12s, on: m1, docker: "node demote m2" }
  - { at: 16s, on: m1, docker: "node promote m2" }
until: 90s
expect:
  - { always: [ 20s, 89s ], node: m2, status: Ready }
