name: mail-health-dns
cluster: { managers: [m1], settings: { ties: by-id } }
images:
  example/nginx: { health: {}, needs: [{to: admin, else: wait}, {to: antispam, else: wait}, {to: webmail, else: wait}] }
  example/admin: { health: {}, needs: [{to: redis, else: wait}, {to: front, else: wait}] }
  example/rspamd: { health: {}, needs: [{to: front, else: wait}] }
  example/rainloop: { health: {}, needs: [{to: front, else: wait}] }
timeline:
  - at: 0s
    docker: stack deploy -c - mail
    input: |
      version: "3.6"
      services:
        redis: { image: "redis:alpine" }
        front: { image: "example/nginx:master", ports: ["80:80"] }
        admin: { image: "example/admin:master" }
        antispam: { image: "example/rspamd:master" }
        webmail: { image: "example/rainloop:master" }
until: 10m
