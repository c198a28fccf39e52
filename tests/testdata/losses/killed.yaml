name: killed
about: Tasks become unhealthy, and one is killed.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images: { web: { health: { after: 1s, until: 20s, interval: 1s, retries: 3 }, server: { takes: 300ms } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 100/s, for: 60s } }
  - { at: 50s, fault: { kill_task: web.1 } }
until: 100s
