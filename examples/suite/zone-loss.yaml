# zone-loss.yaml
extends: base.yaml
timeline:
  - { at: 60s, fault: { crash: a } }
expect:
  - { always: [60s, 180s], service: shop_web, alive: { min: 2 } }
  - { at: 180s, service: shop_web, running: 3 }
