# Cause: (1) The registry of api refuses connections. (2) queue was killed and has the restart condition none.
# Repair: Start the registry, and run `docker service update -d --restart-condition any --force queue`.
name: two-registry-refuses-and-restart-none
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { registry.example/api: { pull: 5s } }
timeline:
  - { at: 0s, fault: { registry: registry.example, is: closed } }
  - { at: 1s, docker: "service create -d --name api registry.example/api:1" }
  - { at: 2s, docker: "service create -d --name queue --restart-condition none queue:1" }
  - { at: 30s, fault: { kill_task: queue.1 } }
until: 150s
