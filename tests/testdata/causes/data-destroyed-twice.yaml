# The loss of the disk does not acquit the prune.
name: data-destroyed-twice
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {postgres: {like: postgres}}
until: 180s
timeline:
- {at: 0s, docker: "network create -d overlay n"}
- {at: 1s, docker: "service create -d --name web --network n --constraint node.role==worker --mount src=pg,dst=/var/lib/postgresql/data --constraint node.hostname==w1 -e POSTGRES_PASSWORD=x postgres:16"}
- {at: 40s, docker: "service scale -d web=0"}
- {at: 50s, docker: "volume prune -af", on: w1}
- {at: 60s, docker: "service scale -d web=1"}
- {at: 100s, fault: {lose_disk: w1, for: 10s}}
