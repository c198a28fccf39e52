name: full-network
about: A network with room for five addresses. When the task of `shop` is replaced, another service takes the address that its node needs.
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.50.0.0/29 small" }
  - { at: 1s, docker: "service create --detach --name shop --network small nginx" }
  - { at: 10s, docker: "service create --detach --name wiki --replicas 2 --network small nginx" }
  - { at: 30s, docker: "service update --detach --force shop" }
until: 60s
