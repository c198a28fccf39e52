name: forced-in-a-join
about: A manager has what the leader knows, and is still joining, when the leader dies for good. It is forced to go on alone, and its next engine process does not ask the dead one for a place.
cluster: { managers: 1, workers: [ w1, { name: late, swarm: false } ] }
timeline:
  - { at: 10.5s, on: late, docker: "swarm join --token manager-token manager-1" }
  - { at: 10.778s, fault: { crash: manager-1 } }
  - { at: 40s, on: late, docker: "swarm init --force-new-cluster" }
  - { at: 40.3s, fault: { kill: late } }
  - { at: 45s, fault: { restart: late } }
until: 60s
expect:
  - { at: 60s, node: late, status: Ready, manager: Leader }
