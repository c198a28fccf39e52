name: rollback-secret
about: A rollback needs a secret that was removed.
cluster: { managers: 1, workers: [w1] }
timeline:
  - { at: 0s, docker: "secret create key_v1 -", input: one }
  - { at: 0s, docker: "secret create key_v2 -", input: two }
  - { at: 1s, docker: "service create -d --name api --secret key_v1 app" }
  - { at: 20s, docker: "service update -d --secret-rm key_v1 --secret-add key_v2 api" }
  - { at: 40s, id: remove, docker: "secret rm key_v1" }
  - { at: 50s, id: back, docker: "service rollback -d api" }
until: 120s
