name: three
cluster: { managers: 1, workers: 3 }
timeline:
  # One on each worker.
  - { at: 0s, docker: service create -d --name web --replicas 3 --constraint node.role==worker nginx }
  - { at: 3s, fault: { crash: worker-1, for: 60s } }
  - { at: 4s, fault: { crash: worker-2, for: 60s } }
until: 190s
counterexample: { claim: "enough run", at: 4s }
