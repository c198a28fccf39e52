name: deposed-leaders
about: A leader that was frozen during an update learns about its successor. When that loses its majority, the loss is the reason for the next election.
cluster: { managers: [ m1, m2, m3 ], workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 app:1" }
  - { at: 30s, docker: "service update --detach --update-order start-first --image app:2 web" }
  - { at: 32s, fault: { freeze: m1, for: 25s } }
  - { at: 100s, fault: { crash: [ m1, m2 ], for: 20s } }
until: 160s
