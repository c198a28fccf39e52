# A round of maintenance, whose steps the player takes at the pace of the real swarm. The leader is named first, and comes last.
name: maintenance
cluster:
  managers: [m1, m2, m3]
  workers: [w1]
images:
  web: { health: { after: 8s } }
timeline:
  - at: 0s
    docker: service create --name web --replicas 3 --replicas-max-per-node 1 --health-cmd true --health-interval 1s --health-retries 30 web
  - { at: 30s, maintain: { hosts: [m1, w1, m2], down: 30s, pause: healed } }
until: 280s
expect:
  - { always: [29s, 280s], service: web, alive: { min: 2 } }
  - { always: [29s, 280s], service: web, per: node, alive: { max: 1 } }
  - { between: [29s, 31s], node: w1, availability: drain }
  - { between: [35s, 55s], node: w1, status: Down }
  - { between: [60s, 66s], node: w1, status: Ready, availability: active }
  - { between: [62s, 68s], node: m2, availability: drain }
  - { never: [0s, 95s], node: m1, availability: drain }
  - { sometimes: [95s, 200s], node: m1, availability: drain }
  - { at: 280s, node: m1, status: Ready, availability: active }
  - { at: 280s, service: web, running: 3 }
  - { at: 280s, cluster: { leader: [m1, m2, m3], ready: 4 } }
