# CLU-038: a second manager dies right after it has become a member: one of two is no majority.
name: joined-and-died
seed: 1
cluster: { managers: 1, workers: [ { name: guest, swarm: false } ] }
timeline:
  - { at: 10s, docker: "swarm join --token manager-token manager-1:2377", on: guest }
  - { at: 10.1s, fault: { crash: guest } }
until: 60s
expect:
  - { never: [ 10.05s, 60s ], node: guest, manager: none }
  - { at: 19s, cluster: { leader: manager-1 } }
  - { by: 30.2s, cluster: { leader: none } }
