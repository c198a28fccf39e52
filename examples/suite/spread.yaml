# spread.yaml
extends: base.yaml
expect:
  - { at: 60s, service: shop_web, per: zone, alive: 1 }
