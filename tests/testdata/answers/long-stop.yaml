name: long-stop-overlap
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  batch: { stop: 40m }
timeline:
  - { at: 0s, docker: "service create --name runner --replicas 4 --stop-grace-period 2h --update-order stop-first batch:1" }
  - { at: 5m, docker: "service update -d --image batch:2 runner" }
until: 1h
