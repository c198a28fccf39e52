# Spec networking 6.2: after a crash, a backend is removed without being disabled first.
name: container-dies
about: The container of a task ends by itself.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 2 --publish 8080:80 app:1" }
  - { at: 10s, fault: { kill_task: web.1 } }
until: 22s
