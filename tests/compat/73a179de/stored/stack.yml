services:
  proxy:
    image: traefik:v3.7
    command: [--providers.swarm=true, --providers.swarm.exposedbydefault=false, --entrypoints.web.address=:80]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy:
      placement: { constraints: [node.role == manager] }
  web:
    image: example/web:1
    command: [serve, --token, an-example]
    environment: { DATABASE: "tcp://db:5432", MODE: production }
    configs: [site]
    secrets: [key]
    healthcheck: { test: [CMD, check, --quick], interval: 2s }
    deploy:
      replicas: 2
      resources: { limits: { memory: 256m } }
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`shop.example`)
        traefik.http.services.web.loadbalancer.server.port: "8000"
        owner: sales
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: an-example }
    volumes: ["data:/var/lib/postgresql/data"]
volumes: { data: {} }
configs: { site: { file: site.conf } }
secrets: { key: { file: key.txt } }
