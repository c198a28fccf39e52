name: healed-cut
about: A worker is cut off for a minute and comes back. Its tasks kept running, and are stopped because they have been replaced.
seed: 9
cluster:
  managers: 3
  workers:
    - { name: w1, zone: site-a }
    - { name: w2, zone: site-a }
    - { name: w3, zone: site-b }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --constraint node.role==worker nginx:1.27" }
  - { at: 30s, fault: { cut: [ w3, [ manager-1, manager-2, manager-3 ] ], for: 60s } }
until: 150s
expect:
  - { at: 29s, service: web, running: 6 }
  - { at: 38s, node: w3, status: Ready, because: "The cut is too short for the heartbeat to expire." }
  - { between: [ 38s, 47s ], node: w3, status: Down }
  - { by: 53s, service: web, running: 6 }
  - { by: 120s, node: w3, status: Ready }
  - { at: 150s, service: web, running: 6, replicas: 6/6 }
  - { at: 150s, node: w3, running: 0, because: "Swarm does not rebalance on its own." }
