name: zone-loss-headroom
about: A zone is lost. Its tasks are replaced as long as the other zones have room; the rest stay pending.
seed: 22
cluster:
  managers:
    - { name: m1, zone: az1, labels: { az: az1 }, availability: drain }
    - { name: m2, zone: az2, labels: { az: az2 }, availability: drain }
    - { name: m3, zone: az3, labels: { az: az3 }, availability: drain }
  workers:
    - { name: a1, zone: az1, labels: { az: az1 }, memory: 4g }
    - { name: a2, zone: az1, labels: { az: az1 }, memory: 4g }
    - { name: b1, zone: az2, labels: { az: az2 }, memory: 4g }
    - { name: b2, zone: az2, labels: { az: az2 }, memory: 4g }
    - { name: c1, zone: az3, labels: { az: az3 }, memory: 4g }
    - { name: c2, zone: az3, labels: { az: az3 }, memory: 4g }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 12 --reserve-memory 1g --placement-pref spread=node.labels.az app" }
  - { at: 60s, fault: { crash: [ c1, c2 ] } }
  - { at: 180s, fault: { restart: [ c1, c2 ] } }
  - { at: 200s, docker: "service scale web=18" }
  # 18 GiB are reserved, but two zones only have 16.
  - { at: 300s, fault: { crash: [ c1, c2 ] } }
  - { at: 360s, docker: "service ps --no-trunc -f desired-state=running web" }
  # Which two tasks wait depends on the node that was Down first. Another service waits for the same reason.
  - { at: 370s, docker: "service create --detach --name probe --reserve-memory 1g app" }
  - { at: 400s, fault: { restart: [ c1, c2 ] } }
until: 430s
expect:
  - { at: 59s, node: a1, running: 2, because: "Each zone has four replicas." }
  - { at: 59s, node: b2, running: 2 }
  - { at: 59s, node: c1, running: 2 }
  # Some replacements first go to the other dead worker, if it is not Down yet.
  - { by: 90s, service: web, running: 12, because: "Twelve of sixteen GiB are reserved, so one zone can be lost." }
  - { at: 179s, node: a1, running: 3 }
  - { at: 179s, node: b2, running: 3 }
  - { always: [ 180s, 199s ], node: c1, running: 0, because: "Nothing moves back." }
  - { by: 202s, node: c1, running: 3, because: "All six new tasks go to the zone without tasks." }
  - { by: 202s, node: c2, running: 3 }
  - { at: 350s, service: web, running: 16, pending: 2, because: "There is room for four of the six lost tasks; two are pending." }
  - at: 390s
    task: probe.1
    error: "no suitable node (5 nodes not available for new tasks; insufficient resources on 4 nodes)"
    because: "Three managers are drained, two workers are dead, and the other four are full."
  - { by: 420s, service: web, running: 18, because: "The pending tasks start when the zone is back." }
