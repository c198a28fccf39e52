name: uncounted
about: The new tasks of an update keep failing while it waits for a crashed node, and a cut interrupts one crash loop.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
images:
  app: { server: { listens_after: 2s }, health: { interval: 2s } }
  "app:2": { exit: { code: 1, after: 8s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --constraint node.role==worker -p 80:80 --update-failure-action rollback --update-monitor 15s app:1" }
  - { at: 20s, docker: "service update --image app:2 web" }
  - { at: 22s, fault: { crash: worker-3 } }
  - { at: 90s, fault: { cut: [worker-2, all], for: 30s } }
until: 160s
