# The reboot neither begins nor prolongs the outage.
name: reboot-within-a-bad-upgrade
cluster: {managers: [m1,m2,m3], workers: [{name: w1, labels: {db: "y"}},w2,w3]}
images: {postgres: {like: postgres}}
until: 200s
timeline:
  - { at: 0s, docker: "network create -d overlay n" }
  - { at: 1s, docker: "service create -d --name web --network n --constraint node.role==worker --mount type=volume,src=pg,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x --constraint node.labels.db==y  postgres:16" }
  - { at: 40s, docker: "service update -d --image postgres:17 web" }
  - { at: 60s, fault: { crash: w1, for: 20s } }
  - { at: 120s, docker: "service rollback -d web" }
