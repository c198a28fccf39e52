name: traefik-labels
about: Five services that run and are healthy, of which Traefik reaches one. The story says what is wrong with the labels of the others.

cluster: { managers: 1, workers: 1 }

images:
  traefik: { proxy: traefik }

timeline:
  - { at: 0s, docker: "network create -d overlay proxy" }
  - at: 1s
    docker: "stack deploy -c - shop"
    input: |
      services:
        traefik:
          image: traefik:3
          command: [ --providers.swarm, --entrypoints.web.address=:80 ]
          ports: [ "80:80" ]
          volumes: [ "/var/run/docker.sock:/var/run/docker.sock:ro" ]
          networks: [ proxy ]
          deploy: { placement: { constraints: [ node.role == manager ] } }
        web:
          image: web:1
          networks: [ proxy ]
          deploy:
            labels:
              traefik.http.routers.web.rule: Host(`example.com`) || Host(`www.example.com`)
              traefik.http.services.web.loadbalancer.server.port: 80
        api:
          image: api:1
          networks: [ proxy, back ]
          deploy:
            labels:
              traefik.http.routers.api.rule: Host(`example.com`) && PathPrefix(`/api`)
              traefik.http.routers.api.priority: 100
              traefik.http.services.api.loadbalancer.server.port: 80
              traefik.swarm.network: shop_back
        blog:
          image: blog:1
          networks: [ proxy ]
          labels:
            traefik.http.routers.blog.rule: Host(`blog.example.com`)
            traefik.http.services.blog.loadbalancer.server.port: 80
        wiki:
          image: wiki:1
          networks: [ proxy ]
          deploy: { labels: { traefik.http.routers.wiki.rule: "Host(`wiki.example.com`)" } }
        admin:
          image: admin:1
          networks: [ proxy ]
          deploy:
            labels:
              traefik.http.routers.admin.rule: Host(`admin.example.com`)
              traefik.http.routers.admin.middlewares: auth
              traefik.http.services.admin.loadbalancer.server.port: 80
      networks: { proxy: { external: true }, back: {} }
  - { at: 20s, traffic: { name: web, to: "shop_traefik:80", host: www.example.com, through: all, rate: 1/s, for: 10s } }
  - { at: 20s, traffic: { name: api, to: "shop_traefik:80", host: example.com, path: /api/orders, through: all, rate: 1/s, timeout: 35s, for: 10s } }
  - { at: 20s, traffic: { name: blog, to: "shop_traefik:80", host: blog.example.com, through: all, rate: 1/s, for: 10s } }
  - { at: 20s, traffic: { name: wiki, to: "shop_traefik:80", host: wiki.example.com, through: all, rate: 1/s, for: 10s } }
  - { at: 20s, traffic: { name: admin, to: "shop_traefik:80", host: admin.example.com, through: all, rate: 1/s, for: 10s } }
until: 65s
expect:
  - { at: 65s, traffic: web, ok: 10 }
  - { at: 65s, traffic: api, black_hole: 10, because: "Its label leads to a network that Traefik is not on." }
  - { at: 65s, traffic: blog, refused: 10, because: "Only the labels of the service count, not those of its containers." }
  - { at: 65s, traffic: wiki, refused: 10, because: "In a swarm, a label has to name the port." }
  - { at: 65s, traffic: admin, refused: 10, because: "A router whose middleware does not exist is dropped." }
