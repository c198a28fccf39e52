# The poll falls just after the new task would run with start-first, which must not be advised for that.
name: proxy-update
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images: { traefik: { proxy: { kind: traefik, poll_at: 32s } } }
timeline:
  - at: 0s
    docker: |
      network create -d overlay proxy
      service create -d --name traefik --network proxy --constraint node.role==manager -p 80:80 traefik:3 --providers.swarm
      service create -d --name web --network proxy -l 'traefik.http.routers.web.rule=Host(`web.test`)' -l traefik.http.services.web.loadbalancer.server.port=80 web:1
  - { at: 20s, traffic: { name: users, to: "traefik:80", host: web.test, through: all, rate: 10/s, for: 40s } }
  - { at: 30s, docker: "service update -d --image web:2 web" }
until: 75s
