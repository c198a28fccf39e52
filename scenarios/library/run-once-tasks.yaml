# The restart condition does not only matter for crashes. It also decides whether the tasks of a drained or dead node
# are replaced elsewhere. For tasks that end, there are jobs: see replicated-job.
name: run-once-tasks
about: Services whose tasks end by themselves. A finished task counts as done, and with the condition "none" it is never replaced, even if its node is lost.
seed: 5
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  batch: { exit: { code: 0, after: 20s } }
timeline:
  - { at: 0s, docker: "service create --detach --name job --replicas 2 --restart-condition on-failure batch" }
  - { at: 40s, docker: "service scale --detach job=3" }
  - { at: 60s, docker: "service create --detach --name pet --restart-condition none --constraint node.hostname==worker1 alpine sleep 1d" }
  - { at: 80s, docker: "node update --availability drain worker1" }
  - { at: 120s, docker: "service create --detach --name five --replicas 5 --restart-condition none alpine sleep 1d" }
  - { at: 120s, docker: "service create --detach --name other --replicas 5 alpine sleep 1d" }
  - { at: 140s, docker: [ "service scale --detach five=3", "service scale --detach five=5" ] }
  - { at: 140s, docker: [ "service scale --detach other=3", "service scale --detach other=5" ] }
  - { at: 170s, docker: "service update --detach --label-add again=1 five" }
until: 200s
expect:
  - { at: 10s, service: job, running: 2 }
  - { at: 39s, service: job, running: 0, replicas: 0/2, tasks: 2, because: "Both ended successfully and are not replaced." }
  - { at: 45s, service: job, running: 1, tasks: 3, because: "Three replicas are desired and two slots are done, so there is one new task." }
  - { at: 79s, service: pet, running: 1 }
  - { always: [ 82s, 200s ], service: pet, running: 0, tasks: 1, because: "With the condition none, a task is not replaced after the loss of its node either." }
  - { at: 139s, service: five, running: 5 }
  - at: 165s
    service: five
    running: 3
    replicas: 3/5
    because: "When five replicas were desired again, the two stopping tasks still counted, and the service has not been checked since."
  - { at: 165s, service: other, running: 5, because: "With the default condition, they do not count." }
  - { at: 180s, service: five, running: 5, because: "Any change of the service triggers a new check." }
  - { at: 200s, task: pet.1, state: Shutdown }
