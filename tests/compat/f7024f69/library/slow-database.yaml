# Swarm starts all services of a stack at once and ignores depends_on. A name resolves only once a task behind it is
# healthy, so a client either crashes until then, or has to wait and try again.
# With --set ready=2s, the database is quick, and web crashes only once.
name: slow-database
about: The database needs 20 s to start. One client crashes until it is up, the other waits for it.
params: { ready: 20s }
cluster: { managers: [ master ], workers: [ worker1, worker2 ] }
images:
  database: { server: { ports: [ 5432 ], listens_after: "${ready}" }, health: { interval: 2s, start_period: 60s, start_interval: 2s } }
  web: { needs: [ "db:5432" ] }
  api: { needs: [ { to: "db:5432", else: wait, every: 3s } ] }
timeline:
  - at: 0s
    docker: "stack deploy -c - shop"
    input: |
      services:
        db: { image: "database:1" }
        web: { image: "web:1", depends_on: [ db ] }
        api: { image: "api:1", depends_on: [ db ], ports: [ "8080:80" ] }
  - { at: 5s, traffic: { name: users, to: "shop_api:8080", through: [ master ], rate: 10/s, for: 35s } }
  - { at: 45s, id: history, docker: "service ps --no-trunc shop_web" }
until: 50s
expect:
  - { between: [ 20s, 22s ], service: shop_db, running: 1 }
  - { at: 45s, service: shop_web, running: 1, tasks: 5, because: "The restart policy tries until the database is there." }
  - { command: history, prints: "task: non-zero exit (1)" }
  - { always: [ 2s, 50s ], service: shop_api, running: 1, tasks: 1, because: "Without a health check, a program that waits is Running." }
  - { over: [ 5s, 20s ], traffic: users, ok: 0, because: "It does not listen while it waits." }
  - { over: [ 25s, 40s ], traffic: users, failed: 0 }
