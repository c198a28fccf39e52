# How many replicas carry 105 requests a second while a node is down? Each manages 50.
# swarm-sim sweep examples/replicas.yaml --vary n=3,4,5,6
name: replicas
params: { n: 5 }
cluster: { managers: [m1], workers: [w1, w2, w3] }
images: { app: { server: { takes: { exponential: 20ms }, at_once: 1, queue: 1000 } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas ${n} --constraint node.role==worker -p 80:80 app" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 105/s, arrivals: poisson, retries: 1, for: 60s } }
  - { at: 30s, fault: { crash: w2 } }
until: 90s
expect:
  - { traffic: users, availability: { min: 90% } }
