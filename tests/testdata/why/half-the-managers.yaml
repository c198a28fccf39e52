name: half-the-managers
about: Three of six managers are stopped.
cluster: { managers: [m1, m2, m3, m4, m5, m6], workers: [w1], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 2 app" }
  - { at: 20s, fault: { stop: [m1, m2, m3] } }
  - { at: 60s, id: list, on: m4, docker: "node ls" }
until: 120s
