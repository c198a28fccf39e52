# The limit counts the tasks of a slot, including the live one. It is only applied when a slot gets a new task, so a
# lower limit has no effect on unchanged slots.
name: history-limit
about: The number of old tasks that are kept depends on the limit of the cluster and on the restart attempts of the service.
seed: 13
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
  settings: { history: 2 }
images:
  crasher: { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --detach --name loop crasher" }
  - { at: 0s, docker: "service create --detach --name tries --restart-max-attempts 3 crasher" }
  - { at: 0s, docker: "service create --detach --name calm --replicas 2 nginx" }
  - { at: 60s, docker: "swarm update --task-history-limit 4" }
  - { at: 120s, docker: "swarm update --task-history-limit 0" }
  - { at: 130s, docker: "service update --detach --force calm" }
until: 180s
expect:
  - { at: 58s, service: loop, tasks: { min: 2, max: 3 }, because: "The live task and one that ended; briefly, there is also a new one before the oldest is deleted." }
  - { at: 58s, service: tries, tasks: 4, because: "With a limit of attempts, one more task than that is kept, regardless of the cluster's limit." }
  - { at: 118s, service: loop, tasks: { min: 4, max: 5 } }
  - { at: 160s, service: loop, tasks: { min: 1, max: 2 }, because: "Only the live task is kept." }
  - { at: 160s, service: calm, running: 2, tasks: 2 }
  - { at: 160s, service: tries, tasks: 4, because: "The slot gets no new task, so the limit is not applied." }
  - { sometimes: [ 170s, 180s ], service: loop, running: 0 }
  - { at: 180s, service: tries, running: 0 }
