name: host-mode
about: A port in host mode is updated node by node.
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web --mode global --publish published=8080,target=80,mode=host web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: all, rate: 50/s, for: 60s } }
  - { at: 20s, docker: "service update -d --force web" }
until: 120s
