# patching.yaml
extends: base.yaml
timeline:
  - { at: 60s, maintain: { hosts: all, down: 30s, pause: healed } }
until: 15m
expect:
  - { always: [60s, 15m], service: shop_web, running: { min: 2 } }
