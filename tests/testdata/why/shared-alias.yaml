name: shared-alias
about: Two stacks have a service db on one network.
cluster: { managers: 1, workers: [w1], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "network create -d overlay shared" }
  - at: 1s
    docker: "stack deploy -c - shop"
    input: &stack |
      services:
        db: { image: postgres, networks: [shared] }
        app: { image: app, networks: [shared] }
      networks: { shared: { external: true } }
  - { at: 2s, docker: "stack deploy -c - blog", input: *stack }
  - { at: 20s, traffic: { name: queries, from: shop_app, to: "db:5432", rate: 5/s, for: 10s } }
until: 40s
images: { postgres: {} }
