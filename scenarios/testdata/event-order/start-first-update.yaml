# Spec networking 10: the new task runs before the old one is disabled.
name: start-first-update
about: The only task of a service is replaced with start-first.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --detach --name web --publish 8080:80 --update-order start-first app:1" }
  - { at: 10s, docker: "service update --detach --image app:2 web" }
until: 20s
