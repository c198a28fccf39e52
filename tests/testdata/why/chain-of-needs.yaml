name: chain-of-needs
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images: { nginx: { needs: [kimai] }, kimai: { needs: [{to: "sqldb:3306", else: wait}], health: {interval: 5s} }, mysql: { like: mysql, memory: 500M } }
timeline:
  - at: 0s
    docker:
    - network create -d overlay n
    - service create -d --name sqldb --limit-memory 256M --network n mysql:5.7
    - service create -d --name kimai --network n kimai
    - service create -d --name nginx -p 80:80 --network n nginx
  - { at: 30s, traffic: { name: users, to: "nginx:80", through: [worker-1], rate: 2/s, for: 20s } }
until: 70s
