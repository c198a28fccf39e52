# A manager that has just started takes nobody for active before he has answered (spec control-plane 3.5).
name: dead-peer-after-a-restart
about: Two of three managers restart. Removing one of them would cost the quorum, because the third is dead.
cluster: { managers: 2, workers: [ w1 ] }
timeline:
  - { at: 5s, docker: "node promote w1" }
  - { at: 20s, fault: { crash: w1 } }
  - { at: 60s, fault: { crash: [ manager-1, manager-2 ] } }
  - { at: 61s, fault: { restart: [ manager-1, manager-2 ] } }
  - { at: 65s, id: demote, on: manager-2, docker: "node demote manager-1" }
  - { at: 110s, id: create, on: manager-2, docker: "service create --detach --name web nginx" }
until: 140s
expect:
  - { command: demote, fails: "this would result in a loss of quorum" }
  - { command: create, succeeds: true }
