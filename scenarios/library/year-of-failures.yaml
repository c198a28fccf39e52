# Each host fails about once a month, for an hour. Two replicas keep the service up, but requests still fail while the
# routing mesh and the load balancer in front of it have not noticed that a host is gone.
name: year-of-failures
about: A year in which each of six hosts fails about once a month. How many nines does a service with two replicas have?
seed: 1
params: { replicas: 2, mtbf: 30d, mttr: 1h }
cluster:
  managers: 3
  workers: 3
timeline:
  - { at: 0s, docker: "service create --name web --replicas ${replicas} --publish 8080:80 nginx:1.27" }
  - { at: 30s, traffic: { name: users, to: "web:8080", through: all, check: {}, rate: 10/s } }
failures:
  - { fault: { crash: all }, between: { exponential: "${mtbf}" }, repair: "${mttr}" }
until: 365d
expect:
  - { service: web, availability: { min: 99.99% } }
