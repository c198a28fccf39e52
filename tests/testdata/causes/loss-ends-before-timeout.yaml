# The packet loss is over when the client gives up.
name: loss-ends-before-timeout
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
seed: 2
until: 185s
timeline:
- {at: "0s", docker: ["network create -d overlay n", "service create -d --name web --network n --replicas 3 -p 80:80 --constraint node.role==worker  web:1"]}
- {at: "25s", traffic: {name: "users", to: "web:80", rate: "4/s", for: "145s", through: ["m1"]}}
- {at: "40s", fault: {block: [["m1", "m2", "m3"], "all"], port: 2377, for: "50s"}}
- {at: "110s", fault: {loss: ["w1", "all"], rate: "40%", for: "40s"}}
