# A pause stops the update, not the damage: the new spec stays in force, and every task that is replaced for any
# reason starts with it. Roll back or roll forward soon.
# With --set delay=10s, only one slot gets the bad version.
name: bad-image-pauses
about: The new version crashes one second after its start. The update pauses with two broken slots, but a paused update does not freeze the service.
seed: 4
params: { delay: 0s }
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10, availability: drain } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
    - { name: worker3, cpus: 2, memory: 2g, ip: 192.168.56.13 }
images:
  "web:2": { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 --update-delay ${delay} web:1" }
  - { at: 30s, docker: "service update --image web:2 web" }
  - { at: 60s, docker: [ "service ps web", "service inspect --pretty web" ] }
  - { at: 90s, fault: { kill_task: web.4 } }
  - { at: 120s, id: repair, docker: "service update --image web:3 web" }
until: 200s
expect:
  # The first new task runs after 3.8 s and fails a second later; meanwhile, the update has reached the second slot.
  - { between: [ 34s, 36s ], service: web, update: Paused, because: "One failure in four slots exceeds the allowed ratio of 0." }
  - { always: [ 36s, 119s ], service: web, update: Paused }
  - { always: [ 40s, 89s ], service: web, running: { min: 2 }, because: "Two slots keep the old, working version." }
  - { sometimes: [ 45s, 89s ], service: web, running: 2 }
  - { sometimes: [ 97s, 119s ], task: web.4, error: "non-zero exit (1)", because: "The replacement of the killed task also has the bad version." }
  - { at: 121s, service: web, update: Updating, because: "Any update ends the pause." }
  - { at: 190s, service: web, running: 4, update: Completed }
  - { command: repair, succeeds: true }
