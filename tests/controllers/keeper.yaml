name: keeper
cluster: { start: empty, managers: [control], workers: [node1, node2] }
controllers:
  - { name: keeper, on: control, every: 60s, from: 30s }
timeline:
  - { at: 0s, note: two containers should run }
expect:
  - { at: 300s, containers: app=web, alive: 2 }
until: 300s
