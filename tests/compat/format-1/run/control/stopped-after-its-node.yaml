name: stopped-after-its-node
about: The node of w1 fails again and again, and w2 has left its swarm without its agent. Their engines still give each container 10 s when they are stopped, and no more.
cluster: { managers: 3, workers: [ w1, w2, w3 ] }
images: { stubborn: { ignores_stop: true }, slow: { ignores_stop: true, start: 3s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.hostname==w1 stubborn:1" }
  - { at: 0s, docker: "service create --detach --name api --stop-grace-period 60s --constraint node.hostname==w2 stubborn:1" }
  - { at: 4s, fault: { block: [ all, w1 ], port: 2377, one_way: true } }
  - { at: 5s, docker: "node promote w1" }
  - { at: 6s, docker: "service scale --detach api=0" }
  - { at: 10s, on: w2, docker: "swarm leave" }
  - { at: 25s, docker: "service create --detach --name late --stop-grace-period 60s --constraint node.hostname==w3 slow:1" }
  - { at: 27s, fault: { stop: [ w1, w2, w3 ] } }
  - { at: 28s, fault: { restart: [ w1, w2, w3 ] } }
  - { at: 36.9s, id: w1-early, on: w1, docker: info }
  - { at: 36.9s, id: w2-early, on: w2, docker: info }
  - { at: 36.9s, id: w3-early, on: w3, docker: info }
  - { at: 39s, id: w1, on: w1, docker: info }
  - { at: 39s, id: w2, on: w2, docker: info }
  - { at: 39s, id: w3, on: w3, docker: info }
until: 60s
expect:
  - { command: w1-early, fails: "Cannot connect to the Docker daemon" }
  - { command: w2-early, fails: "Cannot connect to the Docker daemon" }
  - { command: w3-early, fails: "Cannot connect to the Docker daemon" }
  - { command: w1, succeeds: true }
  - { command: w2, succeeds: true }
  - { command: w3, succeeds: true }
