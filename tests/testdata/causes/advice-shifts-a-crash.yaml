name: advice-shifts-a-crash
about: With start-first, a release that exits merely does so earlier.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
images: { "web:2": { exit: { code: 1, after: 20s } } }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 web:1" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 110s } }
  - { at: 30s, docker: "service update -d --image web:2 web" }
  - { at: 60s, docker: "service update -d --image web:1 web" }
  - { at: 90s, docker: "service update -d --image web:2 web" }
until: 150s
