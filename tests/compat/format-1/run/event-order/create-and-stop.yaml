# Spec networking 10, the list; 6.2: what a stop does to a backend.
name: create-and-stop
about: A service with a published port is created, and scaled to nothing.
seed: 3
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 2 --publish 8080:80 app:1" }
  - { at: 10s, docker: "service scale --detach web=0" }
until: 20s
