name: isolated-leader
about: The leader loses one follower, and then the other.
cluster: { managers: [m1, m2, m3], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web app" }
  - { at: 10s, fault: { cut: [m1, m3], for: 2s } }
  - { at: 20s, fault: { cut: [m1, all] } }
until: 22s
