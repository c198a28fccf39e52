services:
  web:
    image: shop/web:1
    ports: [{ target: 8080, published: 80, mode: host }]
    healthcheck: { test: [CMD, curl, -f, "localhost:8080"], interval: 5s }
    deploy:
      replicas: 4
      update_config: { order: start-first, failure_action: rollback }
