# The stack as it runs now.
services:
  web:
    image: shop/web:1.4
    ports: ["80:8080"]
    healthcheck: { test: [CMD, curl, localhost:8080], interval: 5s }
    deploy: { replicas: 3 }
  api:
    image: shop/api:1.4
    ports: ["8080:8080"]
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: example }
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: { placement: { constraints: [node.labels.disk == ssd] } }
volumes:
  data: {}
