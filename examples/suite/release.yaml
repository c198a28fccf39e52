# release.yaml
extends: base.yaml
timeline:
  - { at: 60s, docker: "service update --image shop/web:2 shop_web" }
expect:
  - { always: [60s, 300s], service: shop_web, running: { min: 3 } }
  - { at: 300s, service: shop_web, update: completed }
