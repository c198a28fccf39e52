# A global job runs once on every node that is Ready and active when the manager checks: at its creation, at an update,
# and when one of its tasks ends. Later nodes do not trigger a check.
name: global-job
about: A job runs once per node, and one node becomes active too late for it.
seed: 12
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  sweep: { exit: { code: 0, after: 5s } }
timeline:
  - { at: 0s, docker: "node update --availability drain worker2" }
  - { at: 5s, docker: "service create --detach --mode global-job --name sweep sweep" }
  - { at: 30s, docker: "node update --availability active worker2" }
  - { at: 60s, docker: "service update --detach --force sweep" }
  - { at: 90s, docker: [ "service ls", "service ps sweep" ] }
until: 120s
expect:
  - { at: 8s, service: sweep, running: 2, tasks: 2, because: "A drained node gets no task." }
  - { at: 29s, service: sweep, running: 0, tasks: 2 }
  - { at: 29s, task: sweep.worker1, state: Complete, desired: Complete }
  - { always: [ 30s, 60s ], service: sweep, tasks: 2, because: "Making a node active does not trigger a check." }
  - { at: 63s, service: sweep, running: 3, because: "The next run includes the node." }
  - { at: 70s, task: sweep.worker2, state: Complete }
  - { by: 75s, service: sweep, running: 0, tasks: 3, because: "Tasks of the previous run are removed." }
