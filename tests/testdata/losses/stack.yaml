name: stack
about: An update of a stack loses requests, and the advice names keys of its file.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
images: { shop/web: { server: { listens_after: 5s } } }
timeline:
  - at: 0s
    docker: "TAG=1 docker stack deploy -c - shop"
    input: &file |
      services:
        web: { image: "shop/web:${TAG}", ports: ["8080:80"], deploy: { replicas: 2 } }
  - { at: 25s, traffic: { name: users, to: "shop_web:8080", through: manager-1, rate: 10/s, for: 90s } }
  - { at: 30s, docker: "TAG=2 docker stack deploy -c - shop", input: *file }
  - { at: 100s, docker: "stack rm shop" }
until: 130s
