# A secret keeps its content and stays as long as a service uses it. So the new password gets a new name, and the file in
# the container keeps its own.
name: secret-rotation
about: A stack gets a new password. The old secret can be removed once no service uses it.
seed: 3
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "secret create db-password-1 -", input: first }
  - at: 1s
    docker: "stack deploy -c - shop"
    input: |
      version: "3.9"
      services:
        api:
          image: shop/api:1.4
          secrets: [ { source: db-password-1, target: db-password } ]
          deploy: { replicas: 2 }
      secrets: { db-password-1: { external: true } }
  - { at: 20s, id: too-early, docker: "secret rm db-password-1" }
  - { at: 30s, docker: "secret create db-password-2 -", input: second }
  - { at: 31s, docker: "service update --secret-rm db-password-1 --secret-add source=db-password-2,target=db-password shop_api" }
  - { at: 60s, id: removal, docker: [ "secret rm db-password-1", "stack services shop" ] }
until: 70s
expect:
  - { by: 10s, service: shop_api, running: 2 }
  - { command: too-early, fails: "in use by the following service: shop_api" }
  - { always: [ 31s, 60s ], service: shop_api, running: { min: 1 } }
  - { by: 60s, service: shop_api, running: 2, update: Completed }
  - { command: removal, succeeds: true }
