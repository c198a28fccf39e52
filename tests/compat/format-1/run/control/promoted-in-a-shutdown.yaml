name: promoted-in-a-shutdown
about: An engine is told to stop just after its node was promoted. It ends its containers, and begins nothing new.
cluster: { managers: 3, workers: 1 }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.role==worker stubborn:1" }
  - { at: 0s, docker: "service create --detach --name api --constraint node.role==worker app:1" }
  - { at: 20s, docker: "node promote worker-1" }
  - { at: 20.3s, fault: { stop: worker-1 } }
until: 60s
expect:
  - { at: 60s, node: worker-1, status: Down, manager: none }
