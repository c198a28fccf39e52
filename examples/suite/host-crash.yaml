# host-crash.yaml
extends: base.yaml
timeline:
  - { at: 60s, fault: { crash: { host_of: shop_web.1 } } }
expect:
  - { at: 180s, service: shop_web, per: zone, running: 1 }
