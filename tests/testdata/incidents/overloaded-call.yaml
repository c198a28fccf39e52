name: overloaded-call
cluster: {managers: [{name: m1, availability: drain}], workers: [w1, w2, w3]}
images: {web: {server: {calls: ["db:5432"]}}, db: {server: {takes: 60ms, at_once: 1}}}
timeline:
  - {at: 0s, docker: ["network create -d overlay n", "service create -d --name db --network n --mount type=volume,src=d,dst=/data db:1", "service create -d --name web --replicas 2 -p 80:80 --network n web:1"]}
  - {at: 10s, traffic: {name: users, to: "web:80", through: [m1], rate: 20/s, for: 70s}}
until: 90s
