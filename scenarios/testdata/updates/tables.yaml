# Docker's output about a service during an update, a pause, a rollback and a job.
name: tables
seed: 5
cluster: { managers: [ { name: m1, availability: drain } ], workers: 2, settings: { ties: by-id } }
images:
  "web:bad": { exit: { code: 1, after: 1s } }
  batch: { exit: { code: 0, after: 5s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --restart-delay 20s --update-delay 1s --rollback-parallelism 0 web:1" }
  - { at: 0s, docker: "service create --detach --name job --mode replicated-job --replicas 3 --max-concurrent 2 batch" }
  - { at: 10s, docker: "service update --detach --image web:2 web" }
  - { at: 11s, docker: [ "service ps web", "service inspect --pretty web", "service ls" ] }
  - { at: 30s, docker: [ "service ps web", "service inspect --pretty web" ] }
  - { at: 40s, docker: "service update --detach --image web:bad web" }
  - { at: 60s, docker: [ "service ps web", "service inspect --pretty web", "service ls" ] }
  - { at: 70s, docker: "service rollback --detach web" }
  - { at: 71s, docker: "service inspect --pretty web" }
  - { at: 100s, docker: [ "service ps web", "service inspect --pretty web", "service ps job" ] }
until: 110s
expect:
  - { at: 60s, service: web, update: paused }
  - { at: 100s, service: web, update: rollback_completed, running: 2 }
