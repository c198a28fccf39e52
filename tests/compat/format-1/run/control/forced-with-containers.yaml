name: forced-with-containers
about: A manager that goes on alone does not wait for its containers, however slowly they stop. They end in the background, and their tasks are replaced. Settings that are given along count.
cluster: { managers: [ m1, m2, m3 ] }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --constraint node.hostname==m1 app:1" }
  - { at: 0s, docker: "service create --detach --name slow --stop-grace-period 30s --constraint node.hostname==m1 stubborn:1" }
  - { at: 20s, fault: { crash: [ m2, m3 ] } }
  - { at: 60s, id: force, on: m1, docker: "swarm init --force-new-cluster --task-history-limit 2" }
  - { at: 80s, id: settings, docker: "info" }
  - { at: 108s, id: ended, docker: "service ps --no-trunc slow" }
until: 110s
expect:
  - { by: 62s, command: force, succeeds: true }
  - { command: settings, prints: "Task History Retention Limit: 2" }
  - { by: 75s, service: web, running: 2 }
  - { at: 85s, service: slow, running: 1, because: "The old container is still being stopped." }
  - { command: ended, prints: "task: non-zero exit (137)" }
  - { at: 110s, service: slow, running: 1 }
