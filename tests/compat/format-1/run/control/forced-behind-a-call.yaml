name: forced-behind-a-call
about: A manager without a quorum is forced to go on alone. It first waits for the answer to a call that hangs, and so do the calls that come later.
cluster: { managers: 3 }
timeline:
  - { at: 10s, fault: { kill: [ manager-2, manager-3 ] } }
  - { at: 12s, id: create, on: manager-1, docker: "service create --detach --name web nginx" }
  - { at: 14s, id: force, on: manager-1, docker: "swarm init --force-new-cluster" }
  - { at: 15s, id: list, on: manager-1, docker: "service ls" }
until: 60s
expect:
  - { between: [ 22s, 32500ms ], command: create, fails: "rpc error" }
  - { between: [ 22s, 35s ], command: force, succeeds: true }
  - { between: [ 22s, 35s ], command: list, succeeds: true }
