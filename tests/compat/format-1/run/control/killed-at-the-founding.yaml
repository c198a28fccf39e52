name: killed-at-the-founding
about: The engine dies while its swarm begins. The next process goes on with it.
cluster: { start: empty, managers: [ m1 ], workers: [ w1 ] }
timeline:
  - { at: 1s, on: m1, docker: "swarm init --task-history-limit 2" }
  - { at: 1002500us, fault: { kill: m1 } }
  - { at: 5s, fault: { restart: m1 } }
  - { at: 40s, id: create, on: m1, docker: "service create --detach --name web nginx" }
until: 60s
expect:
  - { command: create, succeeds: true }
  - { by: 42s, service: web, running: 1 }
