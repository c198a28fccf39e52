x-swarm-sim: { name: site, managers: 1, workers: 1, accept: [outage] }
services:
  web:
    image: nginx:${SITE_TAG}
    ports: ["8080:80"]
    environment: { TOKEN: "${SITE_TOKEN}" }
    healthcheck: { test: [CMD, curl, -f, "http://localhost"], interval: 2s }
