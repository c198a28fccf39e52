# The task that waits is no further replica.
name: global-service-waits-for-its-port
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
until: 170s
timeline:
  - {at: 0s, docker: "network create -d overlay n"}
  - {at: 1s, docker: "service create --name web --update-order start-first --mode global -p mode=host,published=80,target=80 web:1"}
  - {at: 20s, traffic: {name: users, to: "web:80", through: [w1,w2], rate: 5/s, for: 130s}}
  - {at: 50s, docker: "service update --image web:2 web"}
