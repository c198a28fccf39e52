# The agent's new session makes the orchestrator look at its node, and has a cause.
name: another-manager-in-an-update
about: A worker changes its manager while its part of an update is still to come.
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3, w4 ] }
timeline:
  - { at: 1s, docker: "service create --detach --name web --mode global --update-delay 1m app:1" }
  - { at: 10s, docker: "service update --detach --image app:2 web" }
  - { at: 20s, fault: { kill: m2 } }
until: 30s
expect:
  - { at: 30s, cluster: { ready: 7 } }
