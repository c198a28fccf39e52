name: nightly
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: rotate, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 nginx }
expect:
  - { at: 300s, node: worker-1, availability: active }
