name: repeated-updates
cluster: { managers: 1 }
images:
  "db:2": { exit: { code: 1, after: 1s } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 web:1" }
  - { at: 0s, docker: "service create -d --name db --replicas 3 db:1" }
  - { at: 10s, docker: "service update -d --image web:2 web" }
  - { at: 10s, docker: "service update -d --image db:2 db" }
  # The first update of web is in progress.
  - { at: 12s, docker: "service update -d --image web:2 web" }
  # The update of db is paused, and goes on.
  - { at: 30s, docker: "service update -d --image db:2 db" }
  - { at: 40s, docker: "service update -d --image web:3 web" }
  # Only this one finds a completed update.
  - { at: 80s, docker: "service update -d --image web:3 web" }
until: 90s
