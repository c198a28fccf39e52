# The program itself is the reason why it is unhealthy, whatever started it.
name: health-check
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  api: { health: { after: 3s, until: 40s } }
timeline:
  - { at: 0s, docker: "service create --detach --name api --replicas 2 --health-cmd x --health-interval 5s --health-retries 3 api" }
  - { at: 20s, docker: "node update --availability drain manager-1" }
  - { at: 90s, fault: { kill_task: api.1 } }
until: 120s
