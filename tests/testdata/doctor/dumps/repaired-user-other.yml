services:
  api: {image: "shop/api:min", environment: {DB_PASSWORD: hunter2secret}, user: app, deploy: { replicas: 3 } }
