# The power cut gets the part of the outage after the label is back.
name: outage-prolonged-by-a-power-cut
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3]}
until: 180s
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "node update --label-add a=1 w1", "service create -d --name web --network n --constraint node.role==worker --replicas 2 -p 80:80 --constraint node.labels.a==1 web:1"]}
  - {at: 40s, docker: ["node update --label-rm a w1"]}
  - {at: 60s, fault: {crash: w1}}
  - {at: 80s, docker: ["node update --label-add a=1 w1"]}
  - {at: 140s, fault: {restart: w1}}
