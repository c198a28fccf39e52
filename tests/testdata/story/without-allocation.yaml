# No fact records that tasks wait for the allocator. One network overlaps another, which later runs out of addresses.
name: without-allocation
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/29 tiny" }
  - { at: 1s, docker: "network create -d overlay --subnet 10.9.0.0/24 over" }
  - { at: 5s, docker: "service create --detach --name few --network tiny --constraint node.hostname==worker-1 app" }
  - { at: 6s, docker: "service create --detach --name over --network over app" }
  - { at: 20s, docker: "service scale --detach few=5" }
  - { at: 60s, docker: "service scale --detach few=3" }
until: 80s
