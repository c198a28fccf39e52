name: unheard-and-leaving
about: The leader does not reach a manager that is asked to leave. Docker then says nothing of the quorum.
cluster: { managers: [ m1, m2, m3 ] }
timeline:
  - { at: 1s, fault: { block: [ m1, m3 ], port: 2377, one_way: true } }
  - { at: 6s, id: unheard, on: m3, docker: "swarm leave" }
  - { at: 6s, id: heard, on: m2, docker: "swarm leave" }
until: 10s
expect:
  - { command: unheard, fails: "participating as a manager. The only way to restore a swarm" }
  - { command: heard, fails: "Removing this node leaves 1 managers out of 3." }
