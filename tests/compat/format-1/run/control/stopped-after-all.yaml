name: stopped-after-all
about: An engine that is to run again when it has stopped is told to stop once more. The later wish counts.
cluster: { managers: 1, workers: 1 }
images: { slow: { stop: 8s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.role==worker slow:1" }
  - { at: 20s, fault: { stop: worker-1, for: 2s } }
  - { at: 24s, fault: { stop: worker-1 } }
until: 60s
expect:
  - { at: 60s, node: worker-1, status: Down }
