services:
  api: {image: "shop/api:crash", environment: {DB_PASSWORD: hunter2secret},  deploy: { replicas: 3 } }
