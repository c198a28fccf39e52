# The power cut only matters once the label is back.
name: label-removed-then-power-cut
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3]}
until: 170s
timeline:
  - {at: 0s, docker: "network create -d overlay n"}
  - {at: 0.5s, docker: "node update --label-add a=b w1"}
  - {at: 1s, docker: "service create --name web --replicas 2 -p 80:80 --network n --constraint node.role==worker --constraint node.labels.a==b web:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [m1], rate: 5/s, for: 130s}}
  - {at: 40s, docker: "node update --label-rm a w1"}
  - {at: 60s, fault: {crash: w1}}
  - {at: 80s, docker: "node update --label-add a=b w1"}
  - {at: 120s, fault: {restart: w1}}
