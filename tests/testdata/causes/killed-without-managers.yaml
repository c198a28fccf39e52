name: killed-without-managers
about: A container is killed while the only manager is away.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker web }
  - { at: 30s, fault: { crash: m1, for: 75s } }
  - { at: 50s, fault: { kill_task: web.1 } }
until: 140s
