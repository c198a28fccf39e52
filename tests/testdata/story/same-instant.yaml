name: same-instant
about: Commands with the same time run concurrently, so one does not find the objects that another one creates.
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "network create -d overlay back" }
  - { at: 0s, docker: "service create --detach --name api --network back nginx" }
  - { at: 0s, docker: "service create --detach --name=web nginx" }
  - { at: 0s, docker: "service scale --detach web=2" }
  - { at: 1s, docker: "service create --detach --name db --network front nginx" }
until: 5s
