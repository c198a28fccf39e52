# The tasks of a job follow each other; a task completes by itself.
name: job
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
images:
  job: { exit: { code: 0, after: 10s } }
timeline:
  - { at: 0s, docker: "service create --detach --name job --mode replicated-job --replicas 5 --max-concurrent 2 job" }
until: 40s
