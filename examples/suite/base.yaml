# base.yaml
cluster:
  managers:
    - { name: m1, zone: a, labels: { zone: a } }
    - { name: m2, zone: b, labels: { zone: b } }
    - { name: m3, zone: c, labels: { zone: c } }
  workers:
    - { name: a1, zone: a, labels: { zone: a } }
    - { name: b1, zone: b, labels: { zone: b } }
    - { name: c1, zone: c, labels: { zone: c } }
    - { name: a2, zone: a, labels: { zone: a } }
    - { name: b2, zone: b, labels: { zone: b } }
    - { name: c2, zone: c, labels: { zone: c } }
images:
  shop/web: { server: { ports: [80], listens_after: 45s } }
timeline:
  - { at: 0s, docker: stack deploy -c stack.yml shop }
expect:
  - { at: 59s, service: shop_web, alive: 3 }
