name: jobs
about: A task that completes is not lost. One on a dead node is, although it stays listed as running.
cluster: { managers: [m1], workers: [w1] }
images:
  short: { exit: { code: 0, after: 5s } }
  long: { exit: { code: 0, after: 10m } }
timeline:
  - { at: 0s, docker: "service create --detach --name done --mode replicated-job --replicas 4 --max-concurrent 2 short" }
  - { at: 0s, docker: "service create --detach --name once --restart-condition on-failure short" }
  - { at: 0s, docker: "service create --detach --name long --mode replicated-job --constraint node.hostname==w1 long" }
  - { at: 30s, fault: { crash: w1 } }
until: 100s
