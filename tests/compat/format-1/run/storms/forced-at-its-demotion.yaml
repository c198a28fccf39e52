name: forced-at-its-demotion
about: A manager is told to go on alone at the moment of its demotion. It does, and leaves its swarm later.
seed: 0
cluster: { managers: [ m1, m2, m3 ], workers: [ w1 ] }
timeline:
  - { at: 10s, docker: "node demote m3" }
  - { at: 10005ms, id: force, on: m3, docker: "swarm init --force-new-cluster" }
  - { at: 101s, id: leave, on: m3, docker: "swarm leave --force" }
until: 120s
expect:
  - { by: 60s, command: force, succeeds: true }
  - { command: leave, succeeds: true }
