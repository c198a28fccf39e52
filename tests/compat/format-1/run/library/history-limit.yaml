# The limit counts rows of a slot, the live task among them. It is looked at when a slot gets a new task, so a smaller
# limit has no effect on slots that are left alone.
name: history-limit
about: How many old tasks are kept, and what the cluster's limit and a service's own attempts have to do with it.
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
  - { at: 58s, service: loop, tasks: { min: 2, max: 3 }, because: "The live task and one dead one; a new one is there for a moment before the oldest goes." }
  - { at: 58s, service: tries, tasks: 4, because: "A limit of attempts keeps one row more than that, whatever the cluster says." }
  - { at: 118s, service: loop, tasks: { min: 4, max: 5 } }
  - { at: 160s, service: loop, tasks: { min: 1, max: 2 }, because: "Nothing but the live task is kept." }
  - { at: 160s, service: calm, running: 2, tasks: 2 }
  - { at: 160s, service: tries, tasks: 4, because: "No new task, so nobody looks at the slot." }
