services:
  api: {image: "shop/api:min", environment: {DB_PASSWORD: hunter2secret}, hostname: api, user: ghost, deploy: { replicas: 3 } }
