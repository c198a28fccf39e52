# The faults that no playable scenario of the library has.
name: rare-faults
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2] }
timeline:
  - at: 0s
    docker:
      - service create --name once --restart-condition on-failure --constraint node.hostname==w1 app:1
      - service create --name web --constraint node.hostname==w1 web:1
  - { at: 20s, fault: { stop_task: once.1 } }
  - { at: 30s, fault: { push: "web:1" } }
  - { at: 35s, docker: "service update --detach --image web:1 web" }
  - { at: 60s, fault: { disk_full: w2, for: 25s } }
  - { at: 62s, docker: "service create --detach --name late --constraint node.hostname==w2 late:1" }
  - { at: 110s, fault: { loss: [w2, m1], rate: 100%, for: 30s } }
until: 170s
expect:
  - { at: 19s, task: once.1, state: Running }
  - { always: [25s, 50s], task: once.1, state: Complete }
  - { between: [35s, 55s], service: web, update: completed }
  - { always: [64s, 84s], service: late, running: 0 }
  - { always: [60s, 110s], node: w2, status: Ready }
  - { between: [115s, 130s], node: w2, status: Down }
  - { at: 170s, node: w2, status: Ready }
  # If the agent's own database had to grow on the full disk, the task waits until the agent's next session.
  - { at: 170s, service: late, running: 1 }
