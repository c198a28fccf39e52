name: new-task-reaped-while-it-waits
about: New tasks are rejected and reaped while they wait for the old ones to stop. Their updates still notice the failures.
cluster: { managers: 1, settings: { history: 0 } }
images:
  "app:1": { stop: 3s }
  "app:2": { missing: true }
timeline:
  - { at: 1s, docker: "service create -d --name web --restart-condition none app:1" }
  - { at: 1s, docker: "service create -d --name agent --mode global app:1" }
  - { at: 10s, docker: "service update -d --image app:2 web" }
  - { at: 20s, docker: "service update -d --image app:2 agent" }
until: 100s
expect:
  - { at: 100s, service: web, update: paused }
  - { at: 100s, service: agent, update: paused }
