name: database
params: {n: 1}
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3], settings: {ties: by-id}}
images: {web: {server: {calls: ["db:5432"]}}, db: {like: postgres}}
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "service create -d --name db --network n --replicas ${n} -e POSTGRES_PASSWORD=x --mount type=volume,src=d,dst=/var/lib/postgresql/data db:1", "service create -d --name web --replicas 2 -p 80:80 --network n --constraint node.hostname==w3 web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s}}
  - {at: 30s, fault: {crash: w1}}
until: 90s
