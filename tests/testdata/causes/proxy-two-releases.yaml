name: proxy-two-releases
about: A good release and, five seconds later, a bad one, behind Traefik.
cluster: { managers: [m1], workers: [w1, w2] }
images: { traefik: { like: traefik }, "web:3": { exit: { code: 1, after: 10s } } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name web --network net --constraint node.role==worker -l 'traefik.http.routers.web.rule=Host(`web.test`)' -l traefik.http.services.web.loadbalancer.server.port=80 web:1
      - service create -d --name proxy --network net -p 80:80 --constraint node.role==manager --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock traefik:v3.7 --providers.swarm --entrypoints.web.address=:80
  - { at: 40s, traffic: { name: users, to: "proxy:80", host: web.test, through: [m1], rate: 5/s, for: 250s } }
  - { at: 50s, docker: "service update -d --image web:2 web" }
  - { at: 55s, docker: "service update -d --image web:3 web" }
until: 300s
