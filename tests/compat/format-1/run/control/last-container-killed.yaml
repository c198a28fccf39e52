name: last-container-killed
about: An engine that is told to stop waits for its last container. When that is killed from outside, it ends, and runs again as it was asked to.
cluster: { managers: 1, workers: 1 }
images: { slow: { stop: 30s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --stop-grace-period 40s --constraint node.role==worker slow:1" }
  - { at: 20s, fault: { stop: worker-1 } }
  - { at: 21s, fault: { restart: worker-1 } }
  - { at: 22s, fault: { kill_task: web.1 } }
until: 40s
expect:
  - { by: 23s, node: worker-1, status: Ready }
  - { by: 38s, service: web, running: 1 }
