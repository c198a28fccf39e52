# Stop one task, start one, monitor it, continue. Stopping takes most of the time. With several replicas, users notice
# nothing; with one replica, the same defaults cause an outage.
name: rolling-update-defaults
about: By default, an update replaces one slot at a time and stops the old task before it starts the new one.
seed: 9
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx:1.28" }
  - { at: 0s, docker: "service create --name one --publish 9090:80 nginx:1.28" }
  - { at: 20s, traffic: { name: of-web, to: "web:8080", through: [ master, worker1, worker2 ], rate: 50/s, for: 60s } }
  - { at: 20s, traffic: { name: of-one, to: "one:9090", through: [ master, worker1, worker2 ], rate: 50/s, for: 60s } }
  - { at: 30s, id: update, docker: "service update --image nginx:1.29 web" }
  - { at: 31s, id: look, docker: [ "service ps web", "service inspect --pretty web" ] }
  - { at: 60s, docker: "service update --image nginx:1.29 one" }
until: 90s
expect:
  - { at: 29s, service: web, running: 3, update: none }
  - { at: 31s, service: web, running: 2, update: Updating }
  - { always: [ 30s, 90s ], service: web, running: { min: 2 }, because: "One slot at a time." }
  - command: look
    prints: "Ready           Ready"
    because: "The new task of a slot is created in the same step that stops the old one, and waits for it."
  # Three slots of 3.7 to 3.9 s: 1 s until the stop begins, 2 s outside the load balancers, and 0.2 s to end.
  - { between: [ 46s, 47s ], service: web, update: Completed, because: "The last slot is monitored for five seconds." }
  - { at: 90s, service: web, running: 3, tasks: 6 }
  - { sometimes: [ 60s, 64s ], service: one, running: 0, because: "A single replica is missing while it is replaced." }
  - { by: 64.5s, service: one, running: 1 }
  - { by: 70s, service: one, update: Completed }
  - { at: 85s, traffic: of-web, failed: 0, because: "A task leaves all load balancers before it stops, and two others answer." }
  - { over: [ 60s, 70s ], traffic: of-one, refused: { min: 110, max: 150 } }
  - { command: update, succeeds: true }
