# A task without a node does not have to stop.
name: never-ran
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.labels.x==1 app" }
  - { at: 30s, docker: "service update --detach --force web" }
until: 60s
