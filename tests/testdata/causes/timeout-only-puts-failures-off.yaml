# With a longer timeout, requests would still wait at the end, so it is not advised.
name: timeout-only-puts-failures-off
cluster: {managers: [m1,m2,m3], workers: [{name: w1, labels: {db: y}},w2,w3], shared_folders: [/nfs], settings: {ties: by-id}}
images: {web: {server: {takes: 500ms, at_once: 1}}}
until: 180s
timeline:
- {at: 0s, docker: "network create -d overlay n"}
- {at: 2s, docker: "service create -d --name web --network n -p 80:80 --replicas 4 --constraint node.role==worker  web:1"}
- {at: 20s, traffic: {name: users, to: "web:80", through: [m1], rate: 5/s, for: 140s}}
- {at: 40s, docker: "service scale -d web=2"}
- {at: 100s, fault: {crash: w3}}
