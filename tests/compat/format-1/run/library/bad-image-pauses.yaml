# A pause stops the spread, not the bleeding: the new spec stays in force, and every task that is replaced for
# whatever reason comes back with it. Roll back or roll forward soon.
# With --set delay=10s only one slot gets the bad version.
name: bad-image-pauses
about: The new version crashes a second after its start. The update pauses, with two slots broken, and a paused service is not a frozen one.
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
  # The first new task runs after 3.8 s and fails a second later; the second slot is taken in between.
  - { between: [ 34s, 36s ], service: web, update: Paused, because: "One failure of four slots is more than the ratio of 0." }
  - { always: [ 36s, 119s ], service: web, update: Paused }
  - { always: [ 40s, 89s ], service: web, running: { min: 2 }, because: "Two slots keep the old version, which works." }
  - { sometimes: [ 45s, 89s ], service: web, running: 2 }
  - { at: 89s, task: web.4, state: Running }
  - { sometimes: [ 97s, 119s ], service: web, running: 1, because: "The killed task came back with the bad version, too." }
  - { at: 121s, service: web, update: Updating, because: "Any update ends the pause." }
  - { at: 190s, service: web, running: 4, update: Completed }
  - { command: repair, succeeds: true }
