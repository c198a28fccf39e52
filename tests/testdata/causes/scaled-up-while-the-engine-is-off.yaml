# After the scale-up, only the stopped engine keeps the service down.
name: scaled-up-while-the-engine-is-off
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3]}
images: {postgres: {like: postgres}}
until: 180s
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "service create -d --name web --network n --constraint node.role==worker --mount src=d,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x --constraint node.hostname==w1 postgres:16"]}
  - {at: 40s, docker: ["service scale -d web=0"]}
  - {at: 50s, fault: {stop: w1, for: 47s}}
  - {at: 60s, docker: ["service scale -d web=1"]}
