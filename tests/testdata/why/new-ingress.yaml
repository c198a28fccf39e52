name: new-ingress
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 nginx" }
  - { at: 30s, docker: "service rm web" }
  - { at: 35s, docker: "network rm ingress" }
  - { at: 40s, docker: ["network create -d overlay --ingress --subnet 10.99.0.0/24 ingress", "service create -d --name web -p 80:80 nginx"] }
  - { at: 50s, traffic: { name: u, to: "web:80", through: [worker-1], rate: 1/s, for: 300s } }
  - { at: 300s, docker: "node update --label-add seen=yes worker-1" }
until: 360s
