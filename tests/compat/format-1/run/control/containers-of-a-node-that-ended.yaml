name: containers-of-a-node-that-ended
about: A host does not leave in time, because a task was being stopped. The containers that nobody waits for have their whole grace period, and serve as long as they run.
cluster: { managers: 1, workers: 1 }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name old --stop-grace-period 60s --constraint node.role==worker stubborn:1" }
  - { at: 0s, docker: "service create --detach --name web --publish mode=host,published=80,target=80 --stop-grace-period 60s --constraint node.role==worker stubborn:2" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [ worker-1 ], rate: 2/s, for: 80s } }
  - { at: 20s, docker: "service scale --detach old=0" }
  - { at: 25s, id: first, on: worker-1, docker: "swarm leave" }
until: 100s
expect:
  - { command: first, fails: "context deadline exceeded" }
  - { over: [ 10s, 84s ], traffic: users, failed: 0 }
