name: healthy-too-late
about: A task is told to stop before its first health check has passed. When it passes, the task gets no requests all the same.
cluster: { managers: 1, workers: [ w1, w2 ] }
images:
  app:
    stop: 1s
    health: { after: 1s, interval: 3s, retries: 10 }
    on: { w2: { stop: 1s, health: { after: 11s, interval: 3s, retries: 10 } } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.role==worker --publish 80:80 --replicas 2 app" }
  - { at: 10800ms, docker: "service scale --detach web=1" }
  - { at: 11s, traffic: { name: users, to: "web:80", through: [ w1 ], rate: 50/s, for: 6s } }
until: 20s
expect:
  - { at: 20s, traffic: users, tasks: 1, failed: 0 }
