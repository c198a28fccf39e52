name: retry-storm
about: A burst of five seconds fills the queues. Clients time out and retry, and their retries keep the service overloaded for good.
# The replicas answer 20 requests a second, and users send 12. With three retries each, that becomes 48, and the programs
# only work on requests whose clients have given up: a metastable failure. Compare:
#   swarm-sim sweep retry-storm --vary retries=0,1,3
params: { retries: 3 }
cluster: { managers: [ m1 ], workers: [ w1 ] }
images:
  app: { server: { takes: 100ms, at_once: 1, queue: 100 } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --publish 80:80 app" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [ m1 ], rate: 12/s, timeout: 1s, retries: "${retries}", for: 80s } }
  - { at: 20s, traffic: { name: burst, to: "web:80", through: [ m1 ], rate: 15/s, timeout: 1s, for: 5s } }
until: 90s
