name: port-published-again
about: A port is removed, and published again with a typo.
cluster: { managers: [w1] }
images: { web: { server: { ports: [80] } } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [w1], rate: 2/s, for: 100s } }
  - { at: 30s, docker: service update -d --publish-rm 80 web }
  - { at: 60s, docker: "service update -d --publish-add 80:81 web" }
until: 120s
