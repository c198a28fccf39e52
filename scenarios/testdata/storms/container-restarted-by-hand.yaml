name: container-restarted-by-hand
about: The container runs on without a task, and Swarm leaves it alone.
cluster: { managers: 1 }
timeline:
  - { at: 1s, docker: "service create -d --name web app" }
  - { at: 30s, fault: { restart_task: web.1 } }
until: 5m
