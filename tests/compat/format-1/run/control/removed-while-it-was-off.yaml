name: removed-while-it-was-off
about: A manager that was removed from the swarm while it had no power is refused by everybody when it is back, and never gets a vote again.
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 10s, fault: { crash: manager-3 } }
  - { at: 40s, docker: [ "node demote manager-3" ] }
  - { at: 50s, docker: [ "node rm manager-3" ] }
  - { at: 60s, fault: { restart: manager-3 } }
  - { at: 200s, id: own-view, on: manager-3, docker: "node ls" }
until: 210s
expect:
  - { command: own-view, fails: "The swarm does not have a leader." }
  - { at: 210s, node: manager-3, status: none }
