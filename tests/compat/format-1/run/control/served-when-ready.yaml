name: served-when-ready
about: An engine that starts serves its clients as soon as its node is ready, or after 20 s without that.
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 10s, fault: { kill: worker-1 } }
  - { at: 20s, fault: { restart: worker-1 } }
  - { at: 20s, id: worker, on: worker-1, docker: "info" }
  - { at: 30s, fault: { kill: [ manager-1, manager-2, manager-3 ] } }
  - { at: 40s, fault: { restart: manager-1 } }
  - { at: 42s, id: manager, on: manager-1, docker: "node ls" }
until: 90s
expect:
  - { command: worker, prints: "Swarm: active" }
  - { between: [ 59900ms, 60100ms ], command: manager, fails: "The swarm does not have a leader." }
