name: crash-in-update
about: A node without tasks crashes during an update that loses no requests. The update is not to blame.
cluster: { managers: 1, workers: 3 }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 --publish 8080:80 --constraint node.hostname!=worker-3 --update-order start-first --update-delay 20s web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 20/s, for: 60s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 25s, fault: { crash: worker-3 } }
until: 100s
