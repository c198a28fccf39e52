# The clock of a manager that was forced to go on alone is not heard any more: the last one, which lost its quorum, leads
# on for at least one election timeout (spec control-plane 2.6).
name: forced-twice
seed: 1
cluster: { managers: 1, workers: [ { name: other, swarm: false } ] }
timeline:
  - { at: 5s, docker: [ "service create --detach --name web nginx", "swarm init --force-new-cluster" ] }
  - { at: 10s, id: force, docker: "swarm init --force-new-cluster" }
  - { at: 20s, id: join, on: other, docker: "swarm join --token manager-token manager-1" }
  - { at: 40s, fault: { crash: other } }
until: 65s
expect:
  - { command: force, succeeds: true }
  - { command: join, succeeds: true }
  - { always: [ 40s, 49s ], cluster: { leader: manager-1 } }
  - { at: 61s, cluster: { leader: none } }
