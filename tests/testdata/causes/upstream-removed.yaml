# A proxy still has the address of a removed service.
name: upstream-removed
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {nginx: {proxy: {kind: nginx, resolve: 2s, to: "api:80"}}}
until: 185s
timeline:
- {at: "0s", docker: ["network create -d overlay n", "service create -d --name api --network n --constraint node.hostname==w3 api:1", "service create -d --name web --network n -p 80:80 nginx"]}
- {at: "25s", traffic: {name: "users", to: "web:80", rate: "4/s", for: "145s", through: ["m1"]}}
- {at: "40s", docker: "service rm api"}
