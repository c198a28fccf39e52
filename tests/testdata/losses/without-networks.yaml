name: without-networks
about: Two services share no network, and a crash does not change that.
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: ["service create -d --name api --replicas 3 api:1", "service create -d --name web --replicas 2 web:1"] }
  - { at: 10s, traffic: { name: inner, to: "api:80", from: web, rate: 10/s, for: 20s } }
  - { at: 20s, fault: { crash: worker-1 } }
until: 60s
