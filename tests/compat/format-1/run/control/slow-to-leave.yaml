name: slow-to-leave
about: Nobody waits for the containers of a host that leaves its swarm, unless they were being stopped before. Then the host does not leave at the first attempt, although nothing of its node runs any more.
cluster: { managers: 1, workers: 2 }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --stop-grace-period 60s --constraint node.hostname==worker-1 stubborn:1" }
  - { at: 0s, docker: "service create --detach --name api --stop-grace-period 60s --constraint node.hostname==worker-2 stubborn:1" }
  - { at: 15s, docker: "service scale --detach api=0" }
  - { at: 20s, id: quick, on: worker-1, docker: "swarm leave" }
  - { at: 20s, id: first, on: worker-2, docker: "swarm leave" }
  - { at: 40s, id: second, on: worker-2, docker: "swarm leave" }
  - { at: 60s, id: back, on: worker-2, docker: "swarm join --token worker-token manager-1" }
until: 80s
expect:
  - { by: 20.5s, command: quick, succeeds: true }
  - { command: first, fails: "context deadline exceeded" }
  - { command: second, succeeds: true }
  - { command: back, succeeds: true }
