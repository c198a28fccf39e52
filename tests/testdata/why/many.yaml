name: many
about: The only task of a service is killed again and again.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: manager-1, rate: 2/s, for: 160s, connect_timeout: 1s } }
  - { at: 20s, fault: { kill_task: web.1 } }
  - { at: 30s, fault: { kill_task: web.1 } }
  - { at: 40s, fault: { kill_task: web.1 } }
  - { at: 50s, fault: { kill_task: web.1 } }
  - { at: 60s, fault: { kill_task: web.1 } }
  - { at: 70s, fault: { kill_task: web.1 } }
  - { at: 80s, fault: { kill_task: web.1 } }
  - { at: 90s, fault: { kill_task: web.1 } }
  - { at: 100s, fault: { kill_task: web.1 } }
  - { at: 110s, fault: { kill_task: web.1 } }
  - { at: 120s, fault: { kill_task: web.1 } }
  - { at: 130s, fault: { kill_task: web.1 } }
  - { at: 140s, fault: { kill_task: web.1 } }
  - { at: 150s, fault: { kill_task: web.1 } }
until: 175s
