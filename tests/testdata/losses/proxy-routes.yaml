# Traefik 2 as many stacks have it: redirection to HTTPS, a constraint, lists of hosts, and nginx behind it.
name: proxy-routes
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images:
  traefik: { proxy: traefik }
  front: { proxy: { kind: nginx, resolve: 5s, routes: [ { path: /api, to: "api:80" } ] } }
timeline:
  - at: 0s
    docker: "stack deploy -c - s"
    input: |
      x-on-manager: &manager { constraints: [ node.role == manager ] }
      services:
        traefik:
          image: traefik:2.11
          command:
            - --providers.docker.swarmMode=true
            - --providers.docker.exposedByDefault=false
            - --providers.docker.constraints=Label(`zone`, `public`)
            - --entrypoints.http.address=:80
            - --entrypoints.https.address=:443
          ports: [ "80:80" ]
          volumes: [ "/var/run/docker.sock:/var/run/docker.sock:ro" ]
          deploy:
            placement: *manager
            labels:
              - traefik.enable=true
              - zone=public
              - traefik.docker.network=s_default
              - traefik.http.middlewares.secure.redirectscheme.scheme=https
              - traefik.http.routers.plain.rule=HostRegexp(`{host:.+}`)
              - traefik.http.routers.plain.entrypoints=http
              - traefik.http.routers.plain.middlewares=secure@docker
              - traefik.http.services.unused.loadbalancer.server.port=1
        front:
          image: front
          deploy:
            labels:
              - traefik.enable=true
              - zone=public
              - traefik.docker.lbswarm=true
              - traefik.http.routers.front.rule=Host(`a.test`, `b.test`) && !Path(`/hidden`)
              - traefik.http.routers.front.entrypoints=https
              - traefik.http.routers.posts.rule=Host(`c.test`) && Method(`POST`)
              - traefik.http.services.front.loadbalancer.server.port=80
        api: { image: api }
        inner:
          image: inner
          deploy: { labels: [ traefik.enable=true, "traefik.http.routers.inner.rule=Host(`inner.test`)" ] }
  - { at: 20s, traffic: { name: served, to: "s_traefik:80", host: b.test, path: /api/x, through: all, rate: 1/s, for: 2s } }
  - { at: 20s, traffic: { name: inside, to: "traefik:443", host: a.test, path: /api, from: s_inner, rate: 1/s, for: 2s } }
  - { at: 20s, traffic: { name: hidden, to: "s_traefik:80", host: a.test, path: /hidden, through: all, rate: 1/s, for: 2s } }
  - { at: 20s, traffic: { name: other-path, to: "s_traefik:80", host: a.test, through: all, rate: 1/s, for: 2s } }
  - { at: 20s, traffic: { name: by-method, to: "s_traefik:80", host: c.test, through: all, rate: 1/s, for: 2s } }
  - { at: 20s, traffic: { name: constrained, to: "s_traefik:80", host: inner.test, through: all, rate: 1/s, for: 2s } }
until: 25s
