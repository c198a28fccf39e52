name: restarted-while-it-stops
about: The shutdown of a task ends with its process, although the container is restarted by hand.
seed: 70
cluster: { managers: [m1, m2, m3], settings: { heartbeat: 1s } }
images: { ign: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "secret create x -", input: x }
  - { at: 1s, docker: "service create -d --name a --mode global --restart-condition none --secret x --update-order start-first ign" }
  - { at: 6.10s, fault: { slow_disk: managers, by: 800ms, for: 20s } }
  - { at: 6.15s, fault: { kill: m1 } }
  - { at: 36.25s, docker: "restart a.m3", on: m3 }
until: 6m
