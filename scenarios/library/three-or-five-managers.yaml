# Three managers lose their quorum when two are down, five when three are. Running tasks do not need a quorum, so users
# notice only if a replica is lost at such a time. Each host meets the same failures in both designs:
#   swarm-sim compare three-or-five-managers managers=5 --seeds 0..30
name: three-or-five-managers
about: Hosts fail about once a month and take a day to repair. Five managers keep their quorum where three lose it.
seed: 1
params: { managers: 3 }
cluster:
  managers: "${managers}"
  workers: 3
timeline:
  - { at: 0s, docker: "service create --name web --replicas 1 --constraint node.role==worker nginx:1.27" }
failures:
  - fault: { crash: [managers, workers] }
    between: { exponential: 30d }
    repair: { lognormal: { median: 18h, sigma: 0.75 } }
until: 180d
expect:
  - { service: web, availability: { min: 99.9% } }
