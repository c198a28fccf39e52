# A second replica only delays the loss of the update, so it is not advised.
name: loss-moves-into-the-next-outage
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {pg: {data: {volumes: [/var/lib/postgresql/data], second_writer: damages, reads: same_major}}, app: {needs: ["db:5432"]}}
until: 200s
timeline:
  - {at: 0s, docker: "network create -d overlay n"}
  - {at: 1s, docker: "service create -d --name db --mount src=pg,dst=/var/lib/postgresql/data --network n --constraint node.hostname==w3 pg:16"}
  - {at: 2s, docker: "service create -d --name web --replicas 1 -p 80:80 --constraint node.role==worker --network n app:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [m3], rate: 4/s, for: 160s}}
  - {at: 40s, fault: {crash: w3, for: 90s}}
  - {at: 70s, docker: "service update -d --force web"}
