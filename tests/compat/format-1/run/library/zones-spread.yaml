name: zones-spread
about: A preference balances zones, not nodes, and only at the moment of placement. Nothing moves back after a disaster.
seed: 13
cluster:
  managers: [ { name: m1, zone: az1, labels: { az: az1 }, availability: drain } ]
  workers:
    - { name: w1, zone: az1, labels: { az: az1, azone: "1", zoned: "yes" } }
    - { name: w2, zone: az1, labels: { az: az1, azone: "2", zoned: "yes" } }
    - { name: w3, zone: az2, labels: { az: az2 } }
    - { name: w4, zone: az2, labels: { az: az2 } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --placement-pref spread=node.labels.az nginx" }
  - { at: 60s, fault: { crash: az2 } }
  - { at: 200s, fault: { restart: az2 } }
  - { at: 230s, docker: "service scale web=6" }
  # The label azone is on w1 and w2 only. All nodes without it are one more branch.
  - { at: 260s, docker: "service create --name pair --replicas 2 --placement-pref spread=node.labels.azone nginx" }
  - at: 280s
    docker: "service create --name kept --replicas 2 --placement-pref spread=node.labels.azone --constraint node.labels.zoned==yes nginx"
  # A descriptor that names no label is no error and no preference.
  - { at: 290s, id: no-label, docker: "service create --name plain --replicas 4 --placement-pref spread=node.id nginx" }
until: 310s
expect:
  - { at: 59s, node: w1, running: 1, because: "Two replicas in each zone, one on each of its nodes." }
  - { at: 59s, node: w4, running: 1 }
  # Detection takes up to 16.6 s, the restart delay 5 s. A replacement that went to the other dead node, because that one
  # was not known to be down yet, pays the delay twice.
  - { by: 90s, service: web, running: 4 }
  - { at: 199s, node: w1, running: 2, because: "After the crash all four run in az1." }
  - { at: 199s, node: w2, running: 2 }
  - { always: [ 200s, 229s ], node: w3, running: 0, because: "The zone is back, and nothing moves." }
  - { by: 232s, node: w3, running: 1, because: "Only new tasks make up for it: both go to the zone that has none." }
  - { by: 232s, node: w4, running: 1 }
  - at: 279s
    task: pair.1
    node: [ w3, w4 ]
    because: "Nodes without the label are a branch of their own, and it gets a task like every other one."
  - { at: 289s, task: kept.1, node: [ w1, w2 ], because: "Only a constraint keeps unlabelled nodes out." }
  - { at: 289s, task: kept.2, node: [ w1, w2 ] }
  - { command: no-label, succeeds: true }
  - { at: 310s, service: plain, running: 4 }
