services:
  web:
    image: shop/web:1
    ports: ["80:8080"]
    healthcheck: { test: [CMD, curl, -f, "localhost:8080"], interval: 5s }
    deploy:
      replicas: 2
      update_config: { order: start-first, failure_action: rollback }
      restart_policy: { condition: any, max_attempts: 1, window: 2m }
