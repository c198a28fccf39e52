# Two of three managers seem to be in use, but three are members: when one more crashes, the majority is gone.
name: left-by-force-and-one-more
seed: 1
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 35s, on: manager-3, docker: "swarm leave --force" }
  - { at: 60s, fault: { crash: manager-2 } }
  - { at: 110s, id: late, docker: "service create --name web nginx" }
until: 120s
expect:
  - { at: 59s, cluster: { leader: manager-1 } }
  - { by: 80.1s, cluster: { leader: none } }
  - { command: late, fails: "The swarm does not have a leader." }
