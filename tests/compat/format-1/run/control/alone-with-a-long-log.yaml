name: alone-with-a-long-log
about: A manager that restarts alone leads at once, unless its log is longer than what is applied at one stroke. Then it waits for its election timer.
cluster: { managers: [ m1, m2, m3 ], workers: 3 }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 400 nginx" }
  - { at: 20s, on: m1, docker: "node demote m2" }
  - { at: 50s, on: m1, docker: "node demote m3" }
  - { at: 100s, fault: { crash: m1 } }
  - { at: 110s, fault: { restart: m1 } }
until: 140s
expect:
  - { always: [ 110s, 119s ], cluster: { leader: none } }
  - { between: [ 119s, 130.5s ], cluster: { leader: m1 } }
