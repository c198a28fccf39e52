# "Continue" tells Swarm to accept failures, and it does. Start-first only protects a service together with pause or
# rollback.
name: start-first-continue-trap
about: A start-first update to a broken version with the failure action "continue" stops the only working task. With "pause", that task keeps running.
seed: 10
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  "api:2": { exit: { code: 1, after: 0s } }
timeline:
  - { at: 0s, docker: "service create --name api --restart-delay 10s --update-order start-first --update-failure-action continue --update-monitor 200ms api:1" }
  - { at: 0s, docker: "service create --name safe --restart-delay 10s --update-order start-first --update-failure-action pause --update-monitor 200ms api:1" }
  - { at: 30s, docker: "service update --detach --image api:2 api" }
  - { at: 30s, docker: "service update --detach --image api:2 safe" }
  - { at: 34s, docker: "service ps api" }
until: 60s
expect:
  - { at: 29s, service: api, running: 1 }
  - { by: 31.5s, service: api, update: Completed, because: "One accepted failure, and a monitor period of 0.2 s." }
  - { always: [ 33s, 40s ], service: api, running: 0, because: "The slot has a task with the new spec, although it is only waiting, so the old, working task is removed." }
  - { at: 32s, service: safe, update: Paused }
  - { always: [ 30s, 60s ], service: safe, running: { min: 1 }, because: "A paused update changes nothing more." }
