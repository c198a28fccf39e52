name: port-label-added
about: A service lacks the label with its port, and gets it later.
cluster: { managers: [w1] }
images: { traefik: { proxy: traefik } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name web --network net -l 'traefik.http.routers.w.rule=Host(`a.test`)' web
      - service create -d --name proxy --network net -p 80:80 --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik
  - { at: 40s, docker: service update -d --label-add traefik.http.services.w.loadbalancer.server.port=80 web }
until: 100s
