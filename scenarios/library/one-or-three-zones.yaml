# A zone fails as a whole about four times a year. In three zones, two managers and two replicas are left each time. To put
# all hosts into one zone:
#   swarm-sim compare one-or-three-zones second=az1,third=az1 --seeds 0..30
name: one-or-three-zones
about: Whole zones fail, and single hosts too. A service that is spread over three zones survives what stops it in one.
seed: 1
params: { second: az2, third: az3 }
cluster:
  managers:
    - { name: m1, zone: az1, labels: { az: az1 } }
    - { name: m2, zone: "${second}", labels: { az: "${second}" } }
    - { name: m3, zone: "${third}", labels: { az: "${third}" } }
  workers:
    - { name: w1, zone: az1, labels: { az: az1 } }
    - { name: w2, zone: "${second}", labels: { az: "${second}" } }
    - { name: w3, zone: "${third}", labels: { az: "${third}" } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --placement-pref spread=node.labels.az nginx:1.27" }
  # Swarm does not move tasks back to a zone that has returned. A deployment does.
  - { at: 3d, every: 1w, docker: "service update --force web" }
failures:
  - { fault: { crash: zones }, between: { exponential: 90d }, repair: { uniform: [30m, 4h] } }
  - { fault: { crash: all }, between: { weibull: { mean: 180d, shape: 0.7 } }, repair: 2h }
until: 180d
expect:
  - { service: web, availability: { min: 99.99% } }
