name: hanging
about: All replicas hang, and retries do not help.
cluster: { managers: 1, workers: 2 }
images: { web: { server: { takes: 20ms, hangs_after: 60s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 10/s, for: 180s, timeout: 2s, connect_timeout: 1s, retries: 3 } }
until: 220s
