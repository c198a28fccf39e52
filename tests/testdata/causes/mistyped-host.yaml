name: mistyped-host
about: The route of a service that has never answered is lost by a typo, and the requests end.
cluster: { managers: [w1] }
images: { traefik: { proxy: traefik }, web: { server: { calls: ["db:80"] } } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name db --network net db
      - service create -d --name web --network net -l 'traefik.http.routers.w.rule=Host(`a.test`)' -l traefik.http.services.w.loadbalancer.server.port=80 web
      - service create -d --name proxy --network net -p 80:80 --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik
  - { at: 10s, docker: service scale -d db=0 }
  - { at: 20s, traffic: { name: users, to: "proxy:80", host: a.test, through: [w1], rate: 2/s, for: 70s } }
  - { at: 40s, docker: "service update -d --label-add 'traefik.http.routers.w.rule=Host(`a.tset`)' web" }
until: 100s
