name: heartbeat-of-zero
about: A heartbeat period of zero means nothing to the leader that has another one. The next leader takes the default.
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 1s, docker: "swarm update --dispatcher-heartbeat 20s" }
  - { at: 60s, docker: "swarm update --dispatcher-heartbeat 0s" }
  - { at: 62s, id: info, docker: "info" }
  - { at: 120s, fault: { crash: worker-1 } }
  - { at: 200s, fault: { crash: manager-1 } }
  - { at: 300s, fault: { crash: worker-2 } }
until: 330s
expect:
  - { command: info, prints: "Heartbeat Period: Less than a second" }
  - { between: [ 159s, 182s ], node: worker-1, status: Down }
  - { between: [ 309s, 317s ], node: worker-2, status: Down }
