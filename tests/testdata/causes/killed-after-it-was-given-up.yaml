# The task serves on a node that is Down, until it is killed.
name: killed-after-it-was-given-up
cluster: {managers: [m1], workers: [w1, w2, w3]}
until: 200s
timeline:
- {at: 0s, docker: "network create -d overlay n"}
- {at: 8s, docker: "service create -d --name web --network n --constraint node.role==worker --replicas 2 -p 80:80  web:1"}
- {at: 25s, traffic: {name: users, to: "web:80", through: [w1,w3], rate: 3/s, for: 160s}}
- {at: 40s, fault: {stop: m1}}
- {at: 50s, fault: {restart: m1, ip: 172.31.9.9}}
- {at: 95s, fault: {kill_task: web.1}}
