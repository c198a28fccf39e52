x-common: &common
  SHARED: MARKER30x
services:
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: MARKER31x
      mode: MARKER32x
      FROM_FILE: ${FROM_ENV_FILE}
      <<: *common
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: { resources: { reservations: { memory: 1g } } }
  web:
    image: nginx
    ports: ["80:80"]
    env_file: variables.env
    environment:
      - URL=postgres://me:MARKER33x@db/shop
    command: nginx --password MARKER34x
    healthcheck:
      test: ["CMD", "curl", "-f", "http://me:MARKER35x@localhost:80/"]
    secrets: [password]
    configs: [site]
    deploy:
      labels:
        api.token: MARKER36x
volumes:
  data:
    driver_opts:
      type: cifs
      device: //me:MARKER37x@nas/data
      o: username=me,password=MARKER38x
secrets:
  password: { file: password.txt }
configs:
  site: { file: site.conf }
