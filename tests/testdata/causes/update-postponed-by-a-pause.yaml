# The last request is lost to the update, not to the pause.
name: update-postponed-by-a-pause
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
until: 180s
timeline:
- {at: 0s, docker: "network create -d overlay n"}
- {at: 1s, docker: "service create -d --name web --network n --constraint node.role==worker --mode global -p mode=host,published=80,target=80 web:1"}
- {at: 20s, traffic: {name: users, to: "web:80", through: [w1,w2,w3], rate: 4/s, for: 150s}}
- {at: 40s, docker: "node update --availability pause w1"}
- {at: 60s, docker: "service update -d --image web:2 web"}
- {at: 130s, docker: "node update --availability active w1"}
