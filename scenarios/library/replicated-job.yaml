# The tasks of a job end by themselves. Its flags set how many must complete, and how many can run at the same time.
name: replicated-job
about: A job with six tasks, two at a time. Failed tasks are restarted, a forced update runs the job again, and a task on a lost node is only replaced after a day.
seed: 11
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  batch: { exit: { code: 0, after: 5s } }
  flaky: { exit: { code: 1, after: 1s } }
  long: { exit: { code: 0, after: 10m } }
timeline:
  - { at: 0s, docker: "service create --detach --mode replicated-job --replicas 6 --max-concurrent 2 --name batch batch" }
  - { at: 30s, docker: [ "service ls", "service ps batch" ] }
  - { at: 40s, docker: "service update --detach --force batch" }
  - { at: 80s, docker: "service create --detach --mode replicated-job --name flaky --restart-max-attempts 2 flaky" }
  - { at: 120s, id: config, docker: "service update --detach --update-delay 5s batch" }
  - at: 120s
    docker: "service create --detach --mode replicated-job --name long --constraint node.hostname==worker1 long"
  - { at: 130s, fault: { crash: worker1 } }
until: 300s
expect:
  - { always: [ 0.1s, 40s ], service: batch, running: { max: 2 }, because: "At most two tasks run at a time." }
  - { sometimes: [ 1s, 20s ], service: batch, running: 2 }
  # Three rounds of about 5.8 s.
  - { at: 17s, service: batch, tasks: 6 }
  - { at: 25s, service: batch, running: 0, tasks: 6 }
  - { at: 25s, task: batch.5, state: Complete, desired: Complete, because: "The six slots are numbered from 0." }
  - { sometimes: [ 40s, 50s ], service: batch, running: 2, because: "Every update of a job runs it again." }
  - { at: 75s, service: batch, running: 0, tasks: 12 }
  - { at: 110s, service: flaky, tasks: 3, running: 0, completed: 0, because: "There is one attempt and two restarts." }
  - { command: config, fails: "Jobs may not have an update config" }
  - { at: 129s, service: long, running: 1 }
  - { between: [ 139s, 146.7s ], node: worker1, status: Down }
  - { at: 300s, service: long, tasks: 1, completed: 0, because: "A job ignores the state of nodes: its task is only orphaned a day after the node went Down." }
