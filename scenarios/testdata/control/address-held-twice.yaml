# A service moves to a network that is removed at the same moment. A failing job then uses up the addresses of the old one.
name: address-held-twice
cluster: { managers: 1, workers: 2, settings: { history: 1 } }
images: { batch: { exit: { code: 1, after: 0s } } }
timeline:
  - { at: 0s, docker: ["network create -d overlay a", "network create -d overlay b"] }
  - at: 1s
    docker: stack deploy -c - s
    input: |
      services: { api: { image: api, networks: [a] } }
      networks: { a: { external: true } }
  - at: 10s
    docker: stack deploy -c - s
    input: |
      services: { api: { image: api, networks: [b] } }
      networks: { b: { external: true } }
  - { at: 10s, docker: "network rm b" }
  - { at: 11s, docker: "service create -d --name job --network a --mode replicated-job --replicas 3 --restart-delay 0s batch" }
  - { at: 50s, docker: "service rollback -d s_api" }
until: 55s
expect:
  - { at: 49s, service: s_api, running: 0, because: "It cannot be allocated, and has lost the virtual IP that it still lists." }
  - { at: 55s, service: s_api, running: 1 }
