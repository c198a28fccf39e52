# Spec networking 10, the list; 6.2: the effect of a stop on a backend.
name: create-and-stop
about: A service with a published port is created, and scaled to nothing.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 2 --publish 8080:80 app:1" }
  - { at: 10s, docker: "service scale --detach web=0" }
until: 20s
