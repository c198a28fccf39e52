services:
  api: {image: "shop/api:typo", environment: {DB_PASSWORD: hunter2secret},  deploy: { replicas: 3, update_config: {failure_action: rollback} } }
