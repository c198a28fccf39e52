# A rollback needs a failure that Swarm can detect: an exit or a failed health check within the monitor period after
# the task starts to run. A later failure does not count.
name: bad-image-rolls-back
about: A bad update rolls back automatically. The threshold counts the slots that needed the update, and a rollback uses up the previous spec.
seed: 5
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10, availability: drain } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
    - { name: worker3, cpus: 2, memory: 2g, ip: 192.168.56.13 }
images:
  "web:2": { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 web:1" }
  - { at: 30s, docker: "service update --update-failure-action rollback --image web:2 web" }
  - { at: 90s, id: again, docker: "service rollback web" }
  - { at: 120s, docker: "service update --update-failure-action rollback --update-max-failure-ratio 0.4 --image web:2 web" }
until: 180s
expect:
  - { at: 33s, service: web, update: Updating }
  - { sometimes: [ 34s, 36s ], service: web, update: rollback_started, because: "One failure is already too many." }
  - { always: [ 30s, 119s ], service: web, running: { min: 2 } }
  - { by: 75s, service: web, update: rollback_completed }
  - { always: [ 75s, 119s ], service: web, running: 4, because: "All slots have the old spec again." }
  - { command: again, fails: "does not have a previous spec", because: "The rollback has used up the previous spec." }
  # One failure in four slots is a ratio of 0.25, which is allowed; a second one makes it 0.5.
  - { at: 124.9s, service: web, update: Updating }
  - { sometimes: [ 125s, 135s ], service: web, update: rollback_started }
  - { always: [ 120s, 180s ], service: web, running: { min: 1 }, because: "Accepted failures cost replicas: two slots are broken, and a third is stopping." }
  - { at: 180s, service: web, running: 4, update: rollback_completed }
