services:
  api: {image: "shop/api:crash", environment: {DB_PASSWORD: hunter2secret},  deploy: { replicas: 3, update_config: {failure_action: rollback} } }
