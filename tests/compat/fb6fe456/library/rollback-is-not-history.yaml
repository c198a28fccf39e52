# A rollback undoes one step, and a second rollback redoes it. To go back further, keep versions in image tags and
# files, and update to the one you want.
name: rollback-is-not-history
about: Swarm keeps one previous spec, and a rollback swaps the two. Every accepted update counts as a step, including a scale and even an update without changes.
seed: 6
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 web:1" }
  - { at: 0s, docker: "service create --name fresh nginx" }
  - { at: 10s, id: no-way-back, docker: "service rollback fresh" }
  - { at: 10s, docker: "service update --image web:2 web" }
  - { at: 40s, docker: "service update --image web:3 web" }
  - { at: 70s, docker: "service rollback web" } # to web:2
  - { at: 120s, docker: "service rollback web" } # and to web:3 again
  - { at: 180s, docker: "service update --image web:4 web" }
  - { at: 240s, docker: "service scale web=5" }
  - { at: 260s, docker: "service rollback web" } # back to three replicas, still web:4
  - { at: 300s, docker: [ "service update web", "service update web", "service rollback web" ] }
until: 330s
expect:
  - { command: no-way-back, fails: "does not have a previous spec" }
  - { at: 39s, service: web, update: Completed }
  - { at: 69s, service: web, update: Completed }
  - { at: 71s, service: web, update: rollback_started, running: 2, because: "A rollback replaces tasks slot by slot, like an update." }
  - { at: 119s, service: web, update: rollback_completed, running: 3 }
  - { at: 121s, service: web, update: rollback_started, because: "The spec from before the rollback is now the previous one." }
  - { at: 179s, service: web, update: rollback_completed, running: 3 }
  - { at: 255s, service: web, running: 5, update: none }
  - { at: 261s, service: web, running: 3, replicas: 3/3, because: "The last step was the scale, so the rollback undoes it." }
  - { at: 265s, service: web, update: rollback_completed, tasks: { min: 3 } }
  - { always: [ 263s, 330s ], service: web, running: 3, because: "Only the number of replicas differs, so no task is replaced." }
  - { at: 301s, service: web, update: rollback_completed, because: "The previous spec equals the current one, so there is nothing to do." }
