name: rollback
about: Updates use start-first, rollbacks do not.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --update-order start-first --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 20/s, for: 50s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 40s, docker: "service rollback -d web" }
until: 80s
