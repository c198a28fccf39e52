# `--with-registry-auth` copies the client's token into the service once. Nothing renews it, and nothing shows that it has
# expired until a node needs the image. Real tokens last hours; this one lasts a minute.
name: registry-token-expires
about: A worker crashes after the registry token of a service has expired. The other worker cannot pull the image, until an update sends a new token.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, { name: w2, availability: pause } ]
images:
  registry.example.com/shop: { token_lasts: 60s }
timeline:
  - { at: 0s, docker: "service create --name shop --with-registry-auth registry.example.com/shop:1" }
  - { at: 10s, docker: "node update --availability active w2" }
  - { at: 90s, fault: { crash: w1 } }
  - { at: 150s, docker: "service update --detach --with-registry-auth shop" }
until: 190s
expect:
  - { always: [ 10s, 89s ], service: shop, alive: 1, because: "A running task needs no token." }
  - { sometimes: [ 100s, 149s ], task: shop.1, node: w2, state: Rejected, error: "403 Forbidden" }
  - { always: [ 91s, 150s ], service: shop, alive: 0 }
  - { at: 180s, service: shop, alive: 1 }
