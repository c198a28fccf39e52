# CLU-026: one of two dead managers returns; nodes are Unknown, then Ready, and nothing is started anew.
name: lost-manager-returns
seed: 1
cluster: { managers: [ { name: m1, availability: drain }, { name: m2, availability: drain }, { name: m3, availability: drain } ], workers: 3 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 nginx" }
  - { at: 60s, fault: { kill: [ m2, m3 ] } }
  - { at: 120s, fault: { restart: m2 } }
until: 240s
expect:
  - { between: [ 119s, 190s ], cluster: { leader: [ m1, m2 ] } }
  - { sometimes: [ 120s, 190s ], node: worker-1, status: Unknown }
  - { by: 230s, node: worker-1, status: Ready }
  - { by: 230s, node: worker-2, status: Ready }
  - { by: 230s, node: worker-3, status: Ready }
  - { always: [ 59s, 240s ], service: web, running: 6, tasks: 6 }
