# The leader and a worker lose power together. Only a majority of the managers can replace the worker's tasks.
# How many managers does that take, and are more of them faster?
#   swarm-sim sweep enough-managers --vary managers=1,2,3,5,7
name: enough-managers
about: A service heals after the loss of the leader and a worker only if there were at least three managers.
params: { managers: 3 }
cluster: { managers: "${managers}", workers: 3 }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --constraint node.role==worker nginx" }
  - { at: 60s, fault: { crash: [ manager-1, worker-1 ] } }
until: 240s
expect:
  - { at: 240s, node: worker-1, status: Down, because: "Only a leader notices that a node is lost." }
  - { at: 240s, service: web, running: 6 }
