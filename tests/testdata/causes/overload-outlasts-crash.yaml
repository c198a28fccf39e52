# Once the lost task is replaced, the scale-down has the blame again.
name: overload-outlasts-crash
cluster: {managers: [m1,m2,m3], workers: [w1,w2,w3], settings: {ties: by-id}}
images: {app: {server: {takes: "500ms", at_once: 1, queue: 5}}}
until: 120s
timeline:
  - {at: "0s", docker: ["network create -d overlay n", "service create --name web --replicas 4 -p 80:80 --network n --constraint node.role==worker  app:1"]}
  - {at: "20s", traffic: {name: "users", to: "web:80", through: ["m1"], rate: "5/s", for: "100s"}}
  - {at: "40s", docker: "service scale web=2"}
  - {at: "70s", fault: {crash: "w1"}}
