name: stopped-engine
about: The story of an engine that stops cleanly and starts again.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 4 --publish 8080:80 app:1" }
  - { at: 20s, fault: { stop: worker-1, for: 8s } }
until: 60s
