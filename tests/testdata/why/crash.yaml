name: crash
about: Requests go to a task on a host without power, through a host whose engine restarts later.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
images: { web: { server: { takes: 300ms } } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 3 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 40/s, for: 60s, timeout: 3s, connect_timeout: 1s } }
  - { at: 20s, fault: { crash: worker-2 } }
  - { at: 40s, fault: { freeze: worker-3, for: 5s } }
until: 60s
