name: tasks-of-several
about: Names and filters of the same kind are alternatives. With two nodes, the tasks of the first are listed twice, as in the real system.
cluster: { managers: 1, workers: [ w1 ], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: [ "service create --detach --name web --mode global app:1", "service create --detach --name api app:1" ] }
  - { at: 30s, docker: [ "service ps --filter service=api web", "node ps manager-1 w1", "node ps --filter node=manager-1 w1" ] }
until: 31s
