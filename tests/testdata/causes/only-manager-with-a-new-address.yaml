# The workers look for the manager at its old address.
name: only-manager-with-a-new-address
cluster: {managers: [m1], workers: [w1,w2], settings: {ties: by-id}}
until: 200s
timeline:
  - {at: 2s, docker: "service create -d --name web --replicas 2 -p 80:80 --constraint node.role==worker  app:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [w1,w2], rate: 4/s, for: 160s}}
  - {at: 40s, fault: {crash: m1}}
  - {at: 60s, fault: {restart: m1, ip: 172.31.0.99}}
  - {at: 120s, fault: {kill_task: web.1}}
