# Two of three managers are up, but they cannot find each other.
name: manager-with-a-new-address
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3]}
until: 170s
timeline:
  - {at: 0s, docker: "network create -d overlay n"}
  - {at: 1s, docker: "service create --name web --replicas 3 -p 80:80 --network n --constraint node.role==worker  web:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [m1], rate: 5/s, for: 130s}}
  - {at: 30s, fault: {crash: m2}}
  - {at: 40s, fault: {restart: m2, ip: 172.31.0.99}}
  - {at: 70s, fault: {stop: m3}}
