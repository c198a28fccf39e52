# Only the drained node has the image, so the task runs when the drain ends.
name: back-on-the-drained-node
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3]}
images: {web: {token_lasts: 30s}}
until: 170s
timeline:
  - {at: 0s, docker: "network create -d overlay n"}
  - {at: 1s, docker: "service create --name web --replicas 1 -p 80:80 --network n --constraint node.role==worker --with-registry-auth web:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [m1], rate: 5/s, for: 130s}}
  - {at: 60s, docker: "node update --availability drain w1"}
  - {at: 100s, docker: "node update --availability active w1"}
