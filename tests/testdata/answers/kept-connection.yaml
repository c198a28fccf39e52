name: keepalive-one-replica
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  example/gateway: { server: { calls: [ { to: "nodeinfo:8080", keep_alive: true } ] } }
  example/nodeinfo: { server: { takes: 50ms } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay functions
      - service create --name gateway --network functions -p 8080:8080 example/gateway
      - service create --name nodeinfo --network functions example/nodeinfo
  - { at: 10s, docker: "service scale nodeinfo=5" }
  - { at: 30s, traffic: { name: load-test, to: "gateway:8080", through: [manager-1], users: 1, think: 100ms, for: 60s } }
until: 100s
