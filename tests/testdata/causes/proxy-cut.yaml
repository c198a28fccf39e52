name: proxy-cut
about: The only host of a service behind Traefik is cut off.
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { traefik: { like: traefik }, web: { health: { interval: 3s } } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name web --network net --constraint node.role==worker -l 'traefik.http.routers.web.rule=Host(`web.test`)' -l traefik.http.services.web.loadbalancer.server.port=80 web:1
      - service create -d --name proxy --network net -p 80:80 --constraint node.role==manager --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock traefik:v3.7 --providers.swarm --entrypoints.web.address=:80
  - { at: 40s, traffic: { name: users, to: "proxy:80", host: web.test, through: [m1], rate: 5/s, for: 80s } }
  - { at: 61s, fault: { cut: [w1, all] } }
until: 130s
