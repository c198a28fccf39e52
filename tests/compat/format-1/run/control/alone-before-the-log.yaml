name: alone-before-the-log
about: The only other manager dies before a new one has heard anything of the log. Forced to go on alone, it makes what every swarm needs.
cluster: { managers: [ m1 ], workers: [ w1, { name: m2, swarm: false } ] }
timeline:
  - { at: 1s, on: m2, docker: "swarm join --token manager-token m1:2377" }
  - { at: 1100ms, fault: { crash: m1 } }
  - { at: 40s, id: force, on: m2, docker: "swarm init --force-new-cluster" }
  - { at: 80s, id: leave, on: m2, docker: "swarm leave" }
  - { at: 81s, id: create, on: m2, docker: "service create --name web --publish 80:80 nginx" }
until: 100s
expect:
  - { command: force, succeeds: true }
  - { command: leave, fails: "Removing the last manager erases all current state of the swarm." }
  - { command: create, succeeds: true }
  - { by: 85s, service: web, running: 1 }
