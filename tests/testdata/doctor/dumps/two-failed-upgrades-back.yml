version: "3.8"
services:
  web:
    image: acme/web:1
    ports: ["8080:80"]
    environment: {MODE: a, API_URL: "http://api:3000"}
    deploy:
      replicas: 2
  api:
    image: acme/api:1
    user: app
    environment: {DATABASE_URL: "postgres://app:hunter2xx@db:5432/app"}
    deploy:
      replicas: 2
      update_config: {order: start-first, failure_action: rollback}
  worker:
    image: acme/worker:1
    deploy:
      resources: {limits: {memory: 512m}}
  db:
    image: postgres:16.4
    environment: {POSTGRES_PASSWORD: hunter2xx}
    volumes: ["pg:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.hostname == worker-1]}
volumes: {pg: {}}
