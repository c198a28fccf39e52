name: short-name-in-a-stack
about: The tasks of a stack ask for a service by its name in the file, which is an alias.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - at: 0s
    docker: "docker stack deploy -c - shop"
    input: |
      services:
        web: { image: "shop/web:1", deploy: { placement: { constraints: ["node.role == manager"] } } }
        db: { image: "postgres:17", deploy: { placement: { constraints: ["node.role == worker"] } } }
  - { at: 25s, traffic: { name: queries, from: shop_web, to: "db:5432", rate: 10/s, for: 60s } }
  - { at: 40s, docker: "service scale shop_db=0" }
until: 90s
images: { postgres: {} }
