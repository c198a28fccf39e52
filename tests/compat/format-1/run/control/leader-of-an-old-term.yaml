name: leader-of-an-old-term
about: A leader stands still between its election and the commit of its first entry, and wakes up after others have gone on.
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 1s, fault: { slow_disk: [ m1, m2 ], by: 1s } }
  - { at: 2s, fault: { crash: m1 } }
  - { at: 13500ms, fault: { freeze: m3 } }
  - { at: 14s, fault: { restart: m1 } }
  - { at: 60s, id: create, on: m1, docker: "service create --detach --name web nginx" }
  - { at: 70s, fault: { thaw: m3 } }
until: 80s
expect:
  - { command: create, succeeds: true }
