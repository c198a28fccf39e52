name: restarted-while-it-stops
about: An engine takes as long to stop as its containers, serves nobody meanwhile, and starts again only then.
cluster: { managers: 1, workers: 1 }
images: { slow: { stop: 6s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.role==worker slow:1" }
  - { at: 20s, fault: { stop: worker-1, for: 2s } }
  - { at: 23s, id: early, on: worker-1, docker: "info" }
  - { at: 27s, id: late, on: worker-1, docker: "info" }
until: 60s
expect:
  - { command: early, fails: "Is the docker daemon running?" }
  - { command: late, prints: "Swarm: active" }
  - { by: 40s, service: web, running: 1 }
