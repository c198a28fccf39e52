services:
  db: {image: "postgres:16", environment: { POSTGRES_PASSWORD: hunter2secret }, volumes: ["pg:/var/lib/postgresql/data"], deploy: { placement: {constraints: [node.labels.db==true]} } }
  api: {image: "shop/api:db", command: [./wait-for-it.sh, "db:5432", --, /app], deploy: { replicas: 3 } }
volumes: {pg: {}, pg2: {}}
