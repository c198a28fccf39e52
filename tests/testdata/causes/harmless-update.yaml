name: harmless-update
about: The program leaks memory from the start. An update only sets a variable.
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { web: { memory: { start: 100M, grows: 2M/s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --limit-memory 256M web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 5/s, for: 890s } }
  - { at: 100s, docker: "service update -d --env-add LOG=debug web" }
until: 900s
