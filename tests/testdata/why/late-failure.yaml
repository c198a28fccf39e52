name: late-failure
about: The new version turns unhealthy after the update has stopped monitoring it.
cluster: { managers: 1, workers: [w1] }
images: { "app:2": { health: { until: 45s, interval: 2s, retries: 2 } } }
timeline:
  - { at: 0s, docker: "service create -d --name app --update-failure-action rollback app:1" }
  - { at: 20s, id: up, docker: "service update -d --image app:2 app" }
until: 150s
