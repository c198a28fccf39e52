name: traefik-update
about: Behind Traefik, start-first and a health check still lose requests. A program that serves on for longer than a poll does not.

cluster: { managers: 1, workers: 2 }

images:
  traefik: { proxy: { kind: traefik, poll_at: 45s } }
  shop: { server: { listens_after: 2s } }
  patient: { stop: 20s, server: { listens_after: 2s } }

timeline:
  - at: 0s
    docker: |
      network create -d overlay proxy
      service create -d --name traefik --network proxy --constraint node.role==manager -p 80:80 traefik:3 --providers.swarm --providers.swarm.exposedByDefault=false --entrypoints.web.address=:80
      service create -d --name shop --network proxy --update-order start-first --health-cmd check --health-interval 1s -l traefik.enable=true -l 'traefik.http.routers.shop.rule=Host(`shop.example.com`)' -l traefik.http.services.shop.loadbalancer.server.port=80 shop:1
      service create -d --name patient --network proxy --update-order start-first --health-cmd check --health-interval 1s --stop-grace-period 30s -l traefik.enable=true -l 'traefik.http.routers.patient.rule=Host(`patient.example.com`)' -l traefik.http.services.patient.loadbalancer.server.port=80 patient:1
  - at: 20s
    traffic: { name: shoppers, to: "traefik:80", host: shop.example.com, through: all, rate: 20/s, timeout: 35s, for: 40s }
  - at: 20s
    traffic: { name: others, to: "traefik:80", host: patient.example.com, through: all, rate: 20/s, timeout: 35s, for: 40s }
  - { at: 31s, docker: "service update -d --image shop:2 shop" }
  - { at: 31s, docker: "service update -d --image patient:2 patient" }
until: 100s
expect:
  - { over: [ 20s, 36s ], traffic: shoppers, failed: 0, because: "The old task answers until its stop signal." }
  - over: [ 38s, 45s ]
    traffic: shoppers
    ok: 0
    because: "The new task runs and is healthy, but Traefik only learns of it at its next poll."
  - { over: [ 45s, 60s ], traffic: shoppers, failed: 0 }
  - { at: 100s, traffic: others, failed: 0, because: "The old program outlives the poll." }
