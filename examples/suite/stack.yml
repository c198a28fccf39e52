# stack.yml
services:
  web:
    image: shop/web:1
    ports: ["80:80"]
    healthcheck: { test: [CMD, curl, localhost], interval: 5s, start_period: 60s }
    deploy:
      replicas: 3
      placement:
        constraints: [node.role==worker]
        preferences: [{ spread: node.labels.zone }]
      update_config: { order: start-first }
