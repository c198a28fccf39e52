name: checks-begin-to-fail
about: A task serves until its third health check has failed.
cluster: { managers: [w1] }
images: { web: { health: { interval: 10s, until: 85s } } }
timeline:
  - { at: 0s, docker: service create -d --name web web }
until: 140s
