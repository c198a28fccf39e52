name: a-virtual-ip-is-stale-for-less-than-a-second
about: A failed allocation releases an address, another service gets it, and the first one is rolled back, all between two sweeps.
cluster: { managers: 1 }
timeline:
  - { at: 1s, docker: "network create -d overlay --subnet 10.9.0.0/30 tiny" }
  - { at: 2s, docker: "network create -d overlay --subnet 10.8.0.0/30 full" }
  - { at: 3s, docker: "service create -d --name filler --replicas 0 --network full app" }
  - { at: 4s, docker: "service create -d --name first --replicas 0 --network tiny app" }
  - { at: 10200ms, docker: "service update -d --network-add full first" }
  - { at: 10300ms, docker: "service create -d --name second --replicas 0 --network tiny app" }
  - { at: 10400ms, docker: "service rollback -d first" }
until: 15s
