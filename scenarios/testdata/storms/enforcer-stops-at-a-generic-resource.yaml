name: enforcer-stops-at-a-generic-resource
about: A new leader assigns a named GPU twice. The constraint enforcer rejects that task, and overlooks the later ones.
seed: 10570
cluster:
  settings: { ties: seeded, snapshot_interval: 100, slow_follower_entries: 50, scheduler: swarmkit, history: 0 }
  managers:
    - { name: manager-1, cpus: 2, labels: { zone: c, disk: ssd }, engine_labels: { rack: r3 }, generic: { gpu: [x, y, z] } }
  workers:
    - { name: worker-1, cpus: 4, labels: { zone: b, disk: ssd }, engine_labels: { rack: r3 }, generic: { gpu: [x, y, z] } }
images:
  "unit:slow": { health: { after: 4s, interval: 2s }, stop: 3s }
  "unit:stubborn": { ignores_stop: true }
  "unit:amd64": { platforms: [linux/amd64] }
  "unit:crashes": { exit: { code: 1, after: 2s } }
  "unit:crashes-late": { exit: { code: 1, after: 12s } }
  "unit:never-healthy": { health: { after: 9s, interval: 3s }, exit: { code: 1, after: 4s } }
  "unit:ends": { exit: { code: 0, after: 7s } }
timeline:
  - { at: 4300ms, on: manager-1, docker: "service create -d --name unit-2 --replicas 1 --constraint node.labels.zone!=a --constraint node.role==manager --reserve-cpu 0 --restart-delay 2s --stop-grace-period 12s --update-max-failure-ratio 0 --rollback-order start-first --rollback-failure-action rollback unit:stubborn" }
  - { at: 4600ms, on: manager-1, docker: "service create -d --name unit-3 --replicas 7 --constraint node.role==manager --constraint node.labels.disk==SSD --generic-resource gpu=1 --placement-pref spread=node.labels.zone --placement-pref spread=engine.labels.rack --restart-max-attempts 1 --stop-grace-period 12s --update-delay 2s --update-order start-first --update-monitor 1s --update-max-failure-ratio 0.5 --rollback-parallelism 1 --rollback-failure-action pause unit:amd64" }
  - { at: 4600ms, on: manager-1, docker: "service create -d --name unit-global --mode global --constraint engine.labels.rack!=r1 --generic-resource gpu=1 --reserve-cpu 0 --reserve-memory 1G --restart-window 10s --update-failure-action rollback --update-max-failure-ratio 0 --rollback-parallelism 0 --rollback-order start-first --rollback-failure-action pause --rollback-monitor 8s --rollback-max-failure-ratio 0.25 unit:2" }
  - { at: 34267ms, fault: { stop: worker-1, for: 80588ms } }
  - { at: 59568ms, on: manager-1, docker: "service update -d --image unit:slow --rollback-parallelism 3 --rollback-delay 7s unit-global" }
  - { at: 67426ms, fault: { kill: manager-1, containers: survive, for: 1s } }
  - { at: 109765ms, fault: { kill: manager-1, containers: survive, for: 1s } }
  - { at: 145524ms, on: manager-1, docker: "service update -d --image unit:stubborn --update-parallelism 0 --rollback-parallelism 1 --rollback-monitor 1s unit-3" }
  - { at: 147903ms, fault: { kill: manager-1, containers: survive, for: 1s } }
  - { at: 194444ms, on: manager-1, docker: "service update -d --image unit:crashes --update-order start-first --update-monitor 1s unit-2" }
  - { at: 211278ms, on: manager-1, docker: "node update --label-add zone=a manager-1" }
until: 220s
