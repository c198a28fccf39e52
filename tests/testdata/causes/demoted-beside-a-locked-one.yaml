name: demoted-beside-a-locked-one
about: The leader is demoted long after another manager was locked. The swarm had a leader in between.
cluster: { managers: [m1, m2, m3, m4, m5], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker web }
  - { at: 5s, docker: swarm update --autolock }
  - { at: 10s, fault: { stop: m5, for: 5s } }
  - { at: 80s, docker: node demote m1 }
until: 120s
