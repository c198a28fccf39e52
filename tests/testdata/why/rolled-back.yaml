name: rolled-back
cluster: { managers: 1, workers: 2 }
images:
  bad: { exit: { code: 1, after: 2s } }
timeline:
  - { at: 0s, docker: service create --detach --name web --replicas 2 nginx }
  - at: 30s
    id: update
    docker: service update --detach --image bad --update-failure-action rollback web
until: 60s
