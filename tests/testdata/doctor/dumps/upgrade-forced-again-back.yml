services:
  db: {image: "postgres:16", environment: {POSTGRES_PASSWORD: hunter2secret}, volumes: ["pg:/var/lib/postgresql/data"], deploy: { placement: {constraints: [node.hostname==w1]} } }
volumes: {pg: {}}
