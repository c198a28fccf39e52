# No requests show it, but web cannot reach db.
name: call-without-a-network
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {pg: {data: {volumes: [/var/lib/postgresql/data], second_writer: damages, reads: same_major}}, app: {server: {calls: ["db:5432"]}}}
until: 240s
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "service create -d --network n --constraint node.role==worker --name db --mount src=d,dst=/var/lib/postgresql/data --constraint node.hostname==w1 pg:16", "service create -d --network n --constraint node.role==worker --name web --replicas 2 -p 80:80  app:1"]}
  - {at: 40s, docker: ["service update -d --network-rm n db"]}
  - {at: 80s, docker: ["service update -d --force web"]}
  - {at: 140s, docker: ["service update -d --network-add n db"]}
