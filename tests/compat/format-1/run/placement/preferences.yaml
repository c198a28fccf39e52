# --placement-pref, --placement-pref-add, --placement-pref-rm. A new preference alone moves nobody.
name: preferences
cluster:
  managers: [ { name: m1, availability: drain, labels: { az: a, rack: r1 } } ]
  workers:
    - { name: w1, labels: { az: a, rack: r1 } }
    - { name: w2, labels: { az: b, rack: r1 } }
    - { name: w3, labels: { az: b, rack: r1 } }
    - { name: w4, labels: { az: b, rack: r2 } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --placement-pref spread=node.labels.az nginx" }
  - { at: 10s, docker: "service update --placement-pref-rm spread=node.labels.az --placement-pref-add spread=node.labels.rack web" }
  - { at: 20s, docker: "service update --force --update-parallelism 0 web" }
until: 40s
expect:
  - { at: 9s, node: w1, running: 3, because: "Half of the replicas, as it is alone in its zone." }
  - { at: 9s, node: w2, running: 1 }
  - { always: [ 9s, 19s ], node: w1, running: 3, because: "Tasks that stand where they may stay." }
  - { at: 40s, node: w4, running: 3, because: "Now it is alone in its rack." }
  - { at: 40s, node: w1, running: 1 }
