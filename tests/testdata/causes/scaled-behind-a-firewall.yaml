name: scaled-behind-a-firewall
about: A service is scaled to 0 while a firewall drops its requests.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 2/s, for: 100s } }
  - { at: 30s, fault: { block: [m1, all], port: 4789, for: 50s } }
  - { at: 50s, docker: service scale -d web=0 }
until: 120s
