version: "3.9"
services:
  api:
    image: shop/api:1
    user: app
    ports: ["8080:8000"]
    environment:
      DATABASE_URL: postgres://shop:S3CRa@db:5432/shop
      MODE: a
    healthcheck: {test: [CMD, /check], interval: 5s}
    deploy:
      replicas: 3
      resources: {limits: {memory: 512M}}
      update_config: {order: start-first, failure_action: rollback}
  worker:
    image: shop/worker:3
    environment: {Q: a}
    deploy:
      replicas: 2
      labels: {team: a}
      resources: {limits: {memory: 600M}}
  web:
    image: nginx:1.27
    ports: ["80:80"]
    deploy: {replicas: 1}
  db:
    image: postgres:15
    environment: {POSTGRES_PASSWORD: S3CRa}
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.labels.db == true]}
volumes: {db: {}}
