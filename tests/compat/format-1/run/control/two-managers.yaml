# CLU-030: one of two managers crashes, and nothing can be decided any more.
name: two-managers
seed: 1
cluster: { managers: 2, workers: 1 }
timeline:
  - { at: 30s, fault: { crash: manager-2 } }
  - { at: 70s, id: late, docker: "service create --name web nginx" }
until: 90s
expect:
  - { by: 50.1s, cluster: { leader: none } }
  - { always: [ 51s, 90s ], cluster: { leader: none } }
  - { command: late, fails: "The swarm does not have a leader." }
