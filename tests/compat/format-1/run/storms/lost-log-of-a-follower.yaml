name: lost-log-of-a-follower
about: A forced cluster makes a manager of the old one delete its log. It gets its place back, and its engine dies of the first heartbeat of a leader that counts on that log.
seed: 16
cluster:
  managers: [ m1, m2, m3, m4, m5 ]
timeline:
  - { at: 5s, fault: { cut: [ m5, [ m1, m2, m3, m4 ] ] } }
  - { at: 30s, on: m5, docker: "swarm init --force-new-cluster" }
  - { at: 50s, fault: { heal: [ m5, m2 ] } }
  - { at: 51s, fault: { cut: [ m2, [ m1, m3, m4 ] ] } }
  - { at: 80s, fault: { heal: [ m2, [ m1, m3, m4 ] ] } }
  - { at: 150s, id: dead, on: m2, docker: "node ls" }
until: 160s
expect:
  - { command: dead, fails: "Cannot connect to the Docker daemon" }
