name: bad
cluster: { managers: 1, workers: 1 }
controllers:
  - { name: rotate, on: manager-1, every: 60s }
  - { name: rotate, on: manager-1, every: 10s }
  - { name: lost, on: manager-9, every: 10s }
  - { name: late, on: worker-1, every: 10s, from: 1h }
timeline:
  - { at: 0s, interrupt: { controller: rotat, request: 1, by: kill } }
  - { at: 0s, interrupt: { controller: rotate, request: 0, by: explode } }
  - { at: 0s, interrupt: { controller: rotate, request: 1, by: pause } }
  - { at: 0s, interrupt: { controller: rotate, request: 1, by: fail, for: 5s } }
until: 100s
expect:
  - { at: 90s, containers: app=web, running: 2 }
