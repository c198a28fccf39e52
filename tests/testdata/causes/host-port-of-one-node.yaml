# Only w2 still refuses requests. w1 did so once, during the update.
name: host-port-of-one-node
cluster: {managers: [m1,m2,m3], workers: [{name: w1, labels: {db: "y"}},w2,w3], settings: {ties: by-id}}
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 1s, docker: "service create -d --name web --network n --constraint node.role==worker --mode global -p mode=host,published=80,target=80 web:1" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [w1,w2,w3], rate: 4/s, for: 160s } }
  - { at: 30s, fault: { disk_full: w2, for: 80s } }
  - { at: 50s, docker: "service update -d --image web:2 web" }
