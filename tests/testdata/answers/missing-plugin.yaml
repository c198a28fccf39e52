name: missing-plugin
cluster:
  managers: [ { name: m1, plugins: { volume: [shared] } } ]
  workers: [ { name: w1, plugins: { volume: [shared] } }, { name: w2 } ]
  settings: { ties: by-id }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --mount source=files,target=/files,volume-driver=shared nginx" }
until: 40s
