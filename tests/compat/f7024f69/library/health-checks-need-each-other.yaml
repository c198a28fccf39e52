# A name resolves only once a task behind it is healthy. Health checks that ask for each other can therefore never pass
# from a cold start. Ask `swarm-sim why health-checks-need-each-other shop_web --at 50s`.
name: health-checks-need-each-other
about: The health checks of two services ask for each other. Neither ever runs, until one check is turned off.
cluster: { managers: [ master ], workers: [ worker1, worker2 ] }
images:
  web: { health: { interval: 3s, needs: [ "api:80" ] } }
  api: { health: { interval: 3s, needs: [ "web:80" ] } }
  mailer: { health: { interval: 3s, needs: [ queue ] } }
timeline:
  - at: 0s
    docker: "stack deploy -c - shop"
    input: |
      services:
        web: { image: "web:1" }
        api: { image: "api:1" }
        mailer: { image: "mailer:1" }
        queue: { image: "queue:1" }
  - { at: 55s, id: history, docker: "service ps shop_web" }
  - { at: 60s, docker: "service update --detach --no-healthcheck shop_api" }
until: 110s
expect:
  - { always: [ 1s, 60s ], service: shop_web, running: 0 }
  - { always: [ 1s, 60s ], service: shop_api, running: 0 }
  - { command: history, prints: "Complete", because: "An unhealthy program that obeys the stop signal leaves no error." }
  - { always: [ 5s, 110s ], service: shop_mailer, running: 1, because: "The service that it asks for has no check." }
  - { always: [ 90s, 110s ], service: shop_web, running: 1, because: "Without a check, the name of api resolves at once." }
  - { always: [ 90s, 110s ], service: shop_api, running: 1 }
