name: crash-during-a-loop
about: The only host of a service crashes during its crash loop, so the rollback does not help.
cluster: { managers: [m1], workers: [w1] }
images: { "web:2": { exit: { code: 1, after: 1s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --constraint node.role==worker web:1" }
  - { at: 30s, docker: "service update -d --image web:2 web" }
  - { at: 50s, fault: { crash: w1 } }
  - { at: 60s, docker: service rollback -d web }
until: 140s
