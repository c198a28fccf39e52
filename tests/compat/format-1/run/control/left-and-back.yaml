# A host has left its swarm when its gossip has said farewell. So a join right after that is the join of somebody new,
# who takes part in the routing mesh like everybody else.
name: left-and-back
seed: 1
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 1s, docker: "service create --detach --name web --replicas 6 --publish 8080:80 app:1" }
  - { at: 20s, id: back, on: worker-1, docker: [ "swarm leave", "swarm join --token worker-token manager-1:2377" ] }
  - { at: 60s, docker: "service update --detach --force web" }
  - { at: 150s, traffic: { name: users, to: "web:8080", through: worker-1, rate: 10/s, for: 20s } }
until: 180s
expect:
  - { command: back, succeeds: true }
  - { at: 175s, traffic: users, failed: 0 }
