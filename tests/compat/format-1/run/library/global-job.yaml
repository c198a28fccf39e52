# A global job runs once on every node that is ready and active when somebody looks: at its creation, at an update,
# and when one of its tasks ends. A node that comes later is not looked for.
name: global-job
about: A job that runs once per node, and a node that comes too late for it.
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
  - { at: 8s, service: sweep, running: 2, tasks: 2, because: "A drained node is no candidate." }
  - { at: 29s, service: sweep, running: 0, tasks: 2 }
  - { at: 29s, task: sweep.worker1, state: Complete, desired: Complete }
  - { always: [ 30s, 60s ], service: sweep, tasks: 2, because: "The node that is active again is not looked at." }
  - { at: 63s, service: sweep, running: 3, because: "The next round has it." }
  - { at: 70s, task: sweep.worker2, state: Complete }
  - { by: 75s, service: sweep, running: 0, tasks: 3, because: "Tasks of the round before are removed." }
