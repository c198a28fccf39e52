services:
  api: {image: "shop/api:min", environment: {DB_PASSWORD: hunter2secret}, user: ghost, deploy: { replicas: 3 } }
