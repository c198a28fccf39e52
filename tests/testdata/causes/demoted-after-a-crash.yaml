name: demoted-after-a-crash
about: A leader crashes and is demoted. A slightly slow disk has nothing to do with that.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker web }
  - { at: 10s, fault: { slow_disk: m2, by: 10ms } }
  - { at: 40s, fault: { crash: m1 } }
  - { at: 80s, docker: node demote m1 }
until: 120s
