name: back-after-a-forced-cluster
about: A manager that `--force-new-cluster` has dropped joins again by itself, 32 s after it learns of that.
cluster: { managers: [m1, m2, m3] }
timeline:
  - { at: 10s, fault: { crash: [m2, m3] } }
  - { at: 40s, docker: swarm init --force-new-cluster }
  - { at: 100s, fault: { restart: m2 } }
until: 170s
expect:
  - { at: 131s, node: m2, manager: none }
  - { at: 170s, node: m2, status: Ready, manager: Reachable }
