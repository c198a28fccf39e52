# Spec networking 6.2: with a health check, a container accepts connections after the first success.
name: health-check
about: A service with a health check.
seed: 3
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - at: 1s
    docker: "service create --detach --name web --publish 8080:80 --health-cmd true --health-interval 2s app:1"
until: 10s
