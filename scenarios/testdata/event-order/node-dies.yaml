# Spec networking 8.3: the backends of a dead node are removed before the managers notice the failure.
name: node-dies
about: A worker loses power and returns.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 3 --publish 8080:80 app:1" }
  - { at: 10s, fault: { crash: worker-2, for: 40s } }
until: 60s
