# Spec networking 10: the rolling replacement of one task.
name: stop-first-update
about: The only task of a service is replaced with stop-first.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --detach --name web --publish 8080:80 app:1" }
  - { at: 10s, docker: "service update --detach --image app:2 web" }
until: 20s
