name: gives-up
cluster: { managers: [ m1 ] }
images: { api: { exit: { code: 1, after: 1s } } }
timeline:
  - { at: 0s, id: run, docker: "service create --name api --restart-max-attempts 1 api" }
  - { at: 30s, docker: "service create --detach --name once --restart-condition on-failure once" }
until: 60s
expect:
  - { command: run, waits: true }
