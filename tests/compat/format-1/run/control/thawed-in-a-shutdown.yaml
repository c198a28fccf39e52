name: thawed-in-a-shutdown
about: An engine that is told to stop stands still for longer than it may take. When it goes on, it ends as it should.
cluster: { managers: 1, workers: 1 }
images: { slow: { stop: 30s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --stop-grace-period 40s --constraint node.role==worker slow:1" }
  - { at: 20s, docker: "service scale --detach web=1" }
  - { at: 25s, fault: { stop: worker-1 } }
  - { at: 27s, fault: { freeze: worker-1, for: 20s } }
  - { at: 70s, fault: { restart: worker-1 } }
until: 90s
expect:
  - { at: 69s, node: worker-1, status: Down }
  - { at: 90s, node: worker-1, status: Ready }
