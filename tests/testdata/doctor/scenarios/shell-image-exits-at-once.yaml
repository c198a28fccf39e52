# Cause: toolbox runs alpine without a command or terminal, so it exits with 0 again and again.
# Repair: Give it a terminal: `docker service update -d --tty toolbox`.
name: shell-image-exits-at-once
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name toolbox alpine" }
until: 150s
