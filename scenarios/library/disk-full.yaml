# Swarm does not watch disks. A worker without space stays Ready and gets tasks; a manager stops when its log cannot grow.
# With --set log=irreparable, the manager does not come back, as with older engines.
name: disk-full
about: The disks of a worker and then of a manager fill up. The worker rejects new tasks while its old ones run on, and the manager stops until it has space again.
params: { log: repairable }
cluster:
  managers: [ { name: m1, availability: drain }, { name: m2, availability: drain }, { name: m3, availability: drain } ]
  workers: [ w1, w2 ]
timeline:
  - { at: 0s, docker: [ "service create --name agent --mode global agent", "service create --name db --constraint node.hostname==w1 db" ] }
  - { at: 20s, fault: { disk_full: w2, for: 70s } }
  - { at: 30s, docker: "service create --name web nginx" }
  - { at: 100s, fault: { disk_full: m1, log: "${log}", for: 60s } }
  - { at: 105s, on: m1, docker: "service scale --detach web=2", allow_no_effect: true }
  - { at: 140s, id: info, on: m1, docker: "info" }
until: 220s
expect:
  - { always: [ 20s, 100s ], node: w2, status: Ready, running: 1, because: "Its old container needs no space." }
  - { sometimes: [ 30s, 40s ], task: web.1, node: w2, state: Rejected, error: "no space left on device" }
  - { at: 85s, task: web.1, node: w1, state: Running, because: "After five failures on a node, a service avoids it." }
  - { at: 104s, cluster: { leader: m1 }, because: "An idle manager writes nothing." }
  - { between: [ 110s, 160s ], cluster: { leader: [ m2, m3 ] } }
  - { command: info, prints: [ "Swarm: error", "WAL error cannot be repaired" ] }
  - { at: 220s, node: m1, status: Ready, manager: Reachable, because: "With space, the manager repairs its log." }
  - { at: 220s, service: web, running: 1, because: "The write that failed was never sent to the other managers." }
