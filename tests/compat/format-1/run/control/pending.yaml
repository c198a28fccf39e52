# An engine that has begun anew and finds no manager has no active part in its swarm yet (spec control-plane 5.7, 8.9).
name: pending
seed: 1
cluster: { managers: 1, workers: [ w1 ] }
timeline:
  - { at: 10s, fault: { crash: manager-1, for: 60s } }
  - { at: 30s, fault: { kill: w1, for: 1s } }
  - { at: 60s, id: before, on: w1, docker: info }
  - { at: 100s, id: after, on: w1, docker: info }
until: 110s
expect:
  - { command: before, prints: "Swarm: pending" }
  - { command: after, prints: "Swarm: active" }
