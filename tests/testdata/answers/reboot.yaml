name: on-failure-reboot
cluster: { managers: [m1], settings: { ties: by-id } }
timeline:
  - at: 0s
    docker: stack deploy -c - shop
    input: |
      version: "3.3"
      services:
        web:
          image: example/web
          ports: ["443:8443"]
          deploy: { replicas: 1, restart_policy: { condition: on-failure } }
        redis:
          image: redis:latest
          deploy: { replicas: 1, restart_policy: { condition: on-failure } }
  - { at: 30s, traffic: { name: users, to: "shop_web:443", through: [m1], rate: 1/s } }
  - { at: 60s, fault: { reboot: m1 } }
until: 6m
images: { redis: {} }
