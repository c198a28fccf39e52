# MGR-057: a leader that hears nobody gives up what it could not commit. The others have it all the same.
name: unknown-outcome
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 30s, fault: { cut: [ manager-2, manager-1 ], one_way: true } }
  - { at: 30s, fault: { cut: [ manager-3, manager-1 ], one_way: true } }
  - { at: 30s, id: lost, on: manager-1, docker: "service create --detach --name web nginx" }
  - { at: 120s, fault: { heal: [ manager-2, manager-1 ] } }
  - { at: 120s, fault: { heal: [ manager-3, manager-1 ] } }
  - { at: 180s, id: again, on: manager-2, docker: "service create --detach --name web nginx" }
until: 200s
expect:
  - { command: lost, fails: "raft: failed to process the request: node lost leader status" }
  - { by: 100s, service: web, running: 1 }
  - { command: again, fails: "name conflicts with an existing object" }
  - { at: 200s, service: web, tasks: 1 }
