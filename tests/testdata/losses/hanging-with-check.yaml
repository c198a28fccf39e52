name: hanging-with-check
about: A health check only helps against a hanging program if it fails in that case.
cluster: { managers: 1, workers: 1 }
images: { silent: { server: { hangs_after: 5s } }, seen: { server: { hangs_after: 5s }, health: { until: 5s } } }
timeline:
  - { at: 0s, docker: "service create -d --name silent --health-cmd curl --health-interval 1s --publish 80:80 silent:1" }
  - { at: 0s, docker: "service create -d --name seen --no-healthcheck --publish 81:80 seen:1" }
  - { at: 10s, traffic: { name: unnoticed, to: "silent:80", through: [worker-1], rate: 5/s, for: 5s } }
  - { at: 10s, traffic: { name: unasked, to: "seen:81", through: [worker-1], rate: 5/s, for: 5s } }
until: 40s
