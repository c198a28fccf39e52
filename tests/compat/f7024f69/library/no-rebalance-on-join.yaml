# Swarm never stops a healthy task for a better balance. If the balance is worth the restarts, scale up and down again
# or force an update.
name: no-rebalance-on-join
about: A new node stays empty until new tasks are scheduled. Scaling up and down again restores half of the balance.
seed: 3
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, w2, w3, { name: w4, swarm: false } ]
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - { at: 60s, id: join, on: w4, docker: "swarm join --token worker-token m1:2377" }
  - { at: 120s, docker: "service scale web=8" }
  - { at: 180s, docker: "service scale web=6" }
until: 240s
expect:
  - { command: join, succeeds: true }
  - { by: 61s, node: w4, status: Ready }
  - { always: [ 5s, 119s ], node: w1, running: 2 }
  - { always: [ 5s, 119s ], node: w2, running: 2 }
  - { always: [ 5s, 119s ], node: w3, running: 2 }
  - { always: [ 61s, 119s ], node: w4, running: 0, because: "Nothing moves to a new node." }
  - { between: [ 120.6s, 120.8s ], node: w4, running: 2, because: "New tasks go to the emptiest node until it has caught up." }
  - { at: 170s, task: web.7, node: w4 }
  - { at: 170s, task: web.8, node: w4 }
  # Tasks that share their node go first, starting with the highest slots: web.6 on one of the old nodes, and web.8 on w4.
  - { at: 200s, service: web, running: 6 }
  - { at: 200s, node: w1, running: { min: 1, max: 2 } }
  - { at: 200s, node: w2, running: { min: 1, max: 2 } }
  - { at: 200s, node: w3, running: { min: 1, max: 2 } }
  - { at: 200s, node: w4, running: 1 }
  - { at: 200s, task: web.7, state: Running }
  - { always: [ 5s, 240s ], task: web.1, state: Running, because: "Five of the first six tasks are never replaced." }
  - { always: [ 5s, 240s ], task: web.2, state: Running }
  - { always: [ 5s, 240s ], task: web.3, state: Running }
  - { always: [ 5s, 240s ], task: web.4, state: Running }
  - { always: [ 5s, 240s ], task: web.5, state: Running }
