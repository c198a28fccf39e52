services:
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: test, TZ: UTC }
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      endpoint_mode: dnsrr
      placement: { constraints: [node.hostname == w1] }
      restart_policy: { condition: any }
      update_config: { order: start-first }
volumes: { data: {} }
