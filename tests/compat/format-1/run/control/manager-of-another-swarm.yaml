name: manager-of-another-swarm
about: A manager of a swarm that is no more finds its last leader again, in a new swarm. It gets no vote there.
cluster: { managers: [ m1, m2 ] }
timeline:
  - { at: 1s, on: m2, docker: "swarm init --force-new-cluster" }
  - { at: 20s, on: m2, docker: [ "swarm leave --force", "swarm init" ] }
  - { at: 80s, fault: { kill: m1 } }
  - { at: 120s, id: list, on: m2, docker: "node ls" }
until: 150s
expect:
  - { command: list, succeeds: true }
