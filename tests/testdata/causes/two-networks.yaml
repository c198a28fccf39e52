name: two-networks
about: A service behind Traefik is on two networks, and no label names one.
cluster: { managers: [m], workers: [w1], settings: { ties: seeded } }
images: { traefik: { proxy: traefik } }
timeline:
  - { at: 0s, docker: network create -d overlay edge }
  - at: 1s
    docker: stack deploy -c - s
    input: |
      services:
        proxy:
          image: traefik:v3.1
          command: [--providers.swarm, --providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
          ports: ["80:80"]
          volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
          networks: [edge]
          deploy: { placement: { constraints: [node.role==manager] } }
        web:
          image: site:1
          networks: [edge, default]
          deploy:
            labels:
              - traefik.enable=true
              - traefik.http.routers.site.rule=Host(`site.example.com`)
              - traefik.http.services.site.loadbalancer.server.port=80
      networks: { edge: { external: true } }
  - { at: 60s, traffic: { name: users, to: "s_proxy:80", host: site.example.com, through: [m], rate: 1/s, for: 120s, timeout: 35s } }
until: 220s
expect:
  - { at: 220s, traffic: users, failed: { min: 1 } }
