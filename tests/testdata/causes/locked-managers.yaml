name: locked-managers
about: Two managers restart, and nobody unlocks them.
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
timeline:
  - { at: 1s, docker: service create -d --name web --constraint node.role==worker web }
  - { at: 10s, docker: swarm update --autolock }
  - { at: 30s, fault: { stop: m1, for: 5s } }
  - { at: 60s, fault: { stop: m2, for: 5s } }
until: 120s
