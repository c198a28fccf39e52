name: global-service
about: A global service loses the replicas of a dead and of a paused node, but wants none on a drained one.
cluster: { managers: [m1], workers: [w1, w2, w3] }
timeline:
  - { at: 0s, docker: "service create --name agent --mode global nginx" }
  - { at: 10s, docker: "node update --availability drain w1" }
  - { at: 20s, fault: { crash: w2, for: 60s } }
  - { at: 100s, docker: "node update --availability pause w3" }
  - { at: 110s, fault: { kill_task: agent.w3 } }
until: 150s
