# Run it with --also kubernetes; the manual explains the difference. The manager is drained, so that both
# systems have the same nodes for replicas.
name: kubernetes-most-nodes-die
about: Three of five nodes die. Swarm replaces all their replicas, while Kubernetes suspects the network and stops evicting.
seed: 1
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ n1, n2, n3, n4 ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 8 web:1" }
  # Kubernetes counts the control-plane node too, so these are 60 % of the nodes.
  - { at: 20s, fault: { crash: [ n1, n2, n3 ] } }
until: 500s
expect:
  - { at: 19s, node: n4, running: 2 }
  - { always: [ 50s, 500s ], node: n4, running: 8 }
