version: "3.9"
services:
  api:
    image: acme/api:6
    user: svc
    deploy:
      replicas: 2
      update_config: {failure_action: rollback}
      resources: {limits: {memory: 1G}}
