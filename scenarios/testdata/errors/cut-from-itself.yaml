name: bad
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  - { at: 5s, fault: { cut: [worker-1, worker-1] } }
  - { at: 6s, fault: { cut: [worker-1, workers] } }
