name: crash-of-a-later-host
about: A task waits for a label, and gets a host that has crashed and returned meanwhile.
cluster: { managers: [m1], workers: [{ name: w1, labels: { tier: front } }, w2] }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --constraint node.labels.tier==front web" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 110s } }
  - { at: 40s, docker: node update --label-rm tier w1 }
  - { at: 50s, fault: { crash: w2, for: 40s } }
  - { at: 70s, docker: node update --label-add tier=front w2 }
until: 120s
