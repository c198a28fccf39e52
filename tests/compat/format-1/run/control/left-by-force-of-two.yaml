# One of two managers leaves by force, and takes the majority with it.
name: left-by-force-of-two
seed: 1
cluster: { managers: 2, workers: 1 }
timeline:
  - { at: 30s, id: polite, on: manager-2, docker: "swarm leave" }
  - { at: 35s, on: manager-2, docker: "swarm leave --force" }
  - { at: 80s, id: late, docker: "service create --name web nginx" }
until: 90s
expect:
  - { command: polite, fails: "Removing this node leaves 1 managers out of 2. Without a Raft quorum your swarm will be inaccessible. " }
  - { by: 55.1s, cluster: { leader: none } }
  - { command: late, fails: "The swarm does not have a leader." }
