name: failures
params: { replicas: 2 }
cluster:
  managers: [{ name: manager-1, zone: a }]
  workers: [{ name: worker-1, zone: a }, { name: worker-2, zone: b }]
  settings: { fast_forward: true }
timeline:
  - { at: 0s, docker: "service create --name web --replicas ${replicas} --publish 80:80 nginx" }
  - { at: 30s, traffic: { name: users, to: "web:80", through: manager-1, rate: 1/s } }
  - { at: 1h, fault: { crash: leader, for: 1m } }
  - { at: 3h, every: 1d, docker: "service update --force web" }
failures:
  - { fault: { crash: workers }, between: { exponential: 1d }, repair: { lognormal: { median: 2m, sigma: 1 } } }
  - { fault: { cut: [zones, all] }, between: { weibull: { mean: 2d, shape: 0.7 } }, repair: { uniform: [1m, 2m] } }
  - { fault: { crash: managers }, between: 1w, repair: 1m }
  - { fault: { kill_task: web.1 }, between: 1d }
until: 2d
expect:
  - { service: web, availability: 99% }
