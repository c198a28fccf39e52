name: demoted-while-off
about: A manager without power is demoted. The leader tries twice more to tell it that it is no member any more, and does nothing else for so long.
cluster: { managers: 5, workers: 1 }
timeline:
  - { at: 1s, fault: { crash: manager-4 } }
  - { at: 30s, id: demote, docker: "node demote manager-4" }
  - { at: 30100ms, id: create, docker: "service create --detach --name web nginx" }
until: 50s
expect:
  - { by: 30050ms, command: demote, succeeds: true }
  - { between: [ 31s, 34200ms ], command: create, succeeds: true }
