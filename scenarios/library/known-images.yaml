# The simulator knows these images: their ports, their data, and a usual time to start.
name: known-images
about: RabbitMQ without a host name finds no data, and PostgreSQL 17 cannot read that of 16.
cluster: { managers: [ m1 ] }
timeline:
  - at: 0s
    docker:
      - service create --detach --name db --env POSTGRES_HOST_AUTH_METHOD=trust --mount source=db,target=/var/lib/postgresql/data postgres:16
      - service create --detach --name queue --mount source=queue,target=/var/lib/rabbitmq rabbitmq:4
      - service create --detach --name named --hostname named --mount source=named,target=/var/lib/rabbitmq rabbitmq:4
      - service create --detach --name backup postgres:16 sh -c 'while pg_dump -h db; do sleep 1h; done'
  - at: 20s
    docker:
      - service update --detach --force queue
      - service update --detach --force named
      - service update --detach --force backup
  - { at: 40s, docker: "service update --detach --image postgres:17 --update-failure-action rollback db" }
until: 70s
expect:
  - { at: 39s, service: queue, data: empty, because: "RabbitMQ names its data folder after the host name, which is new in each container." }
  - { at: 39s, service: named, data: kept }
  - { at: 70s, service: db, update: rollback_completed, running: 1, data: kept }
