name: job
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  backup: { exit: { code: 0, after: 20s } }
timeline:
  - at: 0s
    docker: service create --detach --name backup --mode replicated-job --replicas 4 --max-concurrent 2 backup
  - { at: 30s, fault: { kill_task: backup.2 } }
until: 60s
