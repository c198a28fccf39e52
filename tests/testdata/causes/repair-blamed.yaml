name: repair-blamed
about: The quorum and the only task are lost for good. Later, the entry node reboots.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.hostname==m1 web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [w1], rate: 5/s, for: 280s } }
  - { at: 20s, fault: { crash: [m1, m2] } }
  - { at: 60s, fault: { crash: w1, for: 10s } }
until: 300s
