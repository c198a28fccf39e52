name: stopped-and-back
about: An engine that stops in an orderly way removes its containers and forgets its tasks. Back before anybody has missed it, it finds that none of them has a container, whatever their restart condition says about programs that end well.
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --restart-condition on-failure --constraint node.role==worker app:1" }
  - { at: 20s, fault: { stop: worker-1 } }
  - { at: 25s, fault: { restart: worker-1 } }
  - { at: 50s, id: history, docker: "service ps --no-trunc web" }
until: 60s
expect:
  - { always: [ 2s, 60s ], node: worker-1, status: Ready }
  - { command: history, prints: "No such container: web." }
  - { by: 40s, service: web, running: 2 }
