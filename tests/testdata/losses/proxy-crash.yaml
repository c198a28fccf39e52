name: proxy-crash
cluster: { managers: [ m1 ], workers: [ w1, w2 ], settings: { ties: by-id } }
images: { traefik: { proxy: { kind: traefik, poll_at: 45s } } }
timeline:
  - at: 0s
    docker: |
      network create -d overlay proxy
      service create -d --name traefik --network proxy --constraint node.role==manager -p 80:80 -e TRAEFIK_PROVIDERS_SWARM=true traefik:3
      service create -d --name web --network proxy --replicas 3 -l 'traefik.http.routers.web.rule=Host(`web.test`)' -l traefik.http.services.web.loadbalancer.server.port=80 web:1
  - { at: 20s, traffic: { name: users, to: "traefik:80", host: web.test, through: m1, rate: 7/s, for: 100s } }
  - { at: 35s, fault: { kill_task: web.1 } }
  - { at: 70s, fault: { crash: w2 } }
until: 135s
