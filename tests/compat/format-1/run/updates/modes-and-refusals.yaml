# --mode, --max-concurrent, and what the manager refuses in docker's words.
name: modes-and-refusals
cluster: { managers: 1, workers: 2 }
images:
  batch: { exit: { code: 0, after: 2s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 0s, docker: "service create --detach --mode global --name agent nginx" }
  - { at: 0s, docker: "service create --detach --mode replicated-job --replicas 4 --max-concurrent 1 --name job batch" }
  - { at: 0s, docker: "service create --detach --mode global-job --name sweep batch" }
  - { at: 5s, id: again, docker: "service create --detach --name web nginx" }
  - { at: 5s, id: scale-global, docker: "service scale agent=3" }
  - { at: 5s, id: replicas-global, docker: "service update --detach --replicas 3 agent" }
  - { at: 5s, id: unknown, docker: "service update --detach --force wbe" }
  - { at: 5s, id: no-way-back, docker: "service rollback --detach web" }
  - { at: 5s, id: gone, docker: "service rm nothing" }
  - { at: 5s, id: job-update, docker: "service update --detach --update-delay 1s job" }
  - { at: 40s, id: removed, docker: "service rm web agent" }
until: 60s
expect:
  - { at: 4s, service: agent, running: 3 }
  - { always: [ 0.9s, 30s ], service: job, running: { max: 1 } }
  - { at: 4s, service: sweep, tasks: 3 }
  - { command: again, fails: "name conflicts with an existing object" }
  - { command: scale-global, fails: "scale can only be used with replicated or replicated-job mode" }
  - { command: replicas-global, fails: "replicas can only be used with replicated mode" }
  - { command: unknown, fails: "service wbe not found" }
  - { command: no-way-back, fails: "does not have a previous spec" }
  - { command: gone, fails: "service nothing not found" }
  - { command: job-update, fails: "Jobs may not have an update config" }
  - { command: removed, succeeds: true }
