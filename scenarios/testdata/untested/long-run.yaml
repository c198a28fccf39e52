name: long-run
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 nginx" }
  - { at: 9s, traffic: { name: users, to: "web:80", through: all, rate: 1/s, for: 30s } }
failures:
  - { fault: { crash: worker-1 }, between: 6h, repair: 1m }
  - { fault: { crash: manager-1 }, between: { exponential: 3000d }, repair: 1m }
  - { fault: { registry: quay.io }, between: 6h, repair: 1m }
until: 1d
