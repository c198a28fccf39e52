name: renewal-of-a-node-that-left
about: A frozen host has been promoted while it was leaving. When it goes on it leaves first, and then has no certificate to renew.
cluster: { managers: 3, workers: 1 }
images: { slow: { stop: 5.3s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --stop-grace-period 60s --constraint node.role==worker slow:1" }
  - { at: 20s, docker: "service scale --detach web=0" }
  - { at: 22s, id: leave, on: worker-1, docker: "swarm leave" }
  - { at: 26s, docker: "node promote worker-1" }
  - { at: 26.3s, fault: { freeze: worker-1, for: 3.7s } }
until: 50s
expect:
  - { command: leave, succeeds: true }
  - { at: 50s, node: worker-1, status: Down, manager: none }
