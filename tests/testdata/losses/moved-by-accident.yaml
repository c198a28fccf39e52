name: moved-by-accident
about: With start-first, the update would move the task off the host that crashes later. That is no advice.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name app -p 80:80 app:1" }
  - { at: 5s, docker: "service update -d --image app:2 app" }
  - { at: 20s, traffic: { name: users, to: "app:80", through: [m1], rate: 5/s, for: 40s } }
  - { at: 25s, fault: { crash: w1 } }
until: 70s
