name: network-named-twice
about: A service names a network twice. Its containers still have one endpoint there.
cluster: { managers: [m1] }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/24 n" }
  - { at: 1s, docker: "service create -d --name a --replicas 3 --network n --update-parallelism 0 --network n bad" }
  - { at: 3.15s, docker: "service update -d --image ign a" }
until: 6m
