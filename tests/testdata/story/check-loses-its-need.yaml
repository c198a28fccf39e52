# A health check that asks the database takes its own service down when the database is lost.
name: check-loses-its-need
cluster: { managers: [ m1 ], workers: [ w1, w2 ], settings: { ties: by-id } }
images:
  web: { health: { interval: 2s, timeout: 1s, needs: [ "db:5432" ] } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay back
      - service create -d --name db --network back --constraint node.hostname==w1 db
      - service create -d --name web --network back --replicas 3 --constraint node.hostname==w2 web
  - { at: 20s, fault: { crash: w1 } }
  - { at: 72s, fault: { restart: w1 } }
until: 110s
expect:
  - { always: [ 32s, 70s ], service: web, running: 0 }
  - { at: 110s, service: web, running: 3 }
