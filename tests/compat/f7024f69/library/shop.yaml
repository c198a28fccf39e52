# A stack as people have them, through the three things that happen to every stack.
# With --set database_on=node.role==worker, the database is free to move: it starts on another host, with an empty volume.
name: shop
about: A shop behind Traefik, with a worker and a database, goes through an update, a drain and a power cut. The proxy sends requests to tasks that are gone until it polls again, and the data is kept because the database is pinned.
params: { database_on: node.hostname==w1 }
cluster:
  managers: [ m1, m2, m3 ]
  workers: [ w1, w2 ]
images:
  traefik: { like: traefik }
  postgres: { like: postgres }
  shop/app:
    needs: [ "db:5432" ]
    memory: 300M
    server: { ports: [ 3000 ], listens_after: 4s, calls: [ "shop_db:5432" ] }
    health: { interval: 5s }
  shop/worker:
    needs: [ { to: "db:5432", else: wait, every: 2s } ]
    memory: 200M
timeline:
  - at: 0s
    docker: "stack deploy -c - shop"
    input: |
      services:
        proxy:
          image: traefik:v3.7
          command: [ --providers.swarm, --providers.swarm.exposedByDefault=false, --providers.swarm.network=shop_front, "--entrypoints.web.address=:80" ]
          ports: [ "80:80" ]
          networks: [ front ]
          volumes: [ "/var/run/docker.sock:/var/run/docker.sock:ro" ]
          deploy:
            placement: { constraints: [ node.hostname == m1 ] }
        app:
          image: shop/app:1
          networks: [ front, back ]
          deploy:
            replicas: 2
            update_config: { order: start-first }
            placement: { constraints: [ node.hostname != m1 ] }
            labels:
              traefik.enable: "true"
              traefik.http.routers.shop.rule: Host(`shop.example.com`)
              traefik.http.services.shop.loadbalancer.server.port: "3000"
        worker:
          image: shop/worker:1
          networks: [ back ]
        db:
          image: postgres:17
          environment: { POSTGRES_PASSWORD: example }
          networks: [ back ]
          volumes: [ "data:/var/lib/postgresql/data" ]
          deploy:
            placement: { constraints: [ "${database_on}" ] }
      networks: { front: {}, back: {} }
      volumes: { data: {} }
  - { at: 50s, traffic: { name: users, to: "shop_proxy:80", host: shop.example.com, through: [ m1 ], rate: 10/s, for: 290s } }
  - { at: 60s, docker: "service update --image shop/app:2 shop_app" }
  - { at: 150s, docker: "node update --availability drain m2" }
  - { at: 240s, fault: { crash: w1, for: 60s } }
until: 400s
expect:
  - { sometimes: [ 0s, 5s ], task: shop_app.1, state: Failed, because: "The application starts before the database listens, and exits." }
  - { at: 50s, service: shop_app, running: 2, because: "Its replacements find the database." }
  - { always: [ 50s, 150s ], service: shop_app, running: { min: 2 }, because: "The update starts each new task first." }
  - { over: [ 60s, 140s ], traffic: users, failed: { min: 1 }, because: "Traefik still lists the old tasks until its next poll." }
  - { over: [ 325s, 340s ], traffic: users, failed: 0 }
  - { always: [ 245s, 300s ], service: shop_db, alive: 0, because: "The database waits for the host that has its volume." }
  - { at: 400s, service: shop_db, running: 1, data: kept }
  - { at: 400s, service: shop_app, running: 2 }
  - { at: 400s, service: shop_worker, running: 1 }
