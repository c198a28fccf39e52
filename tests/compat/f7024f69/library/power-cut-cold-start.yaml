# A cold start restarts everything at once, without any order. Services must tolerate missing dependencies, and
# operators should expect to rebalance them afterwards.
name: power-cut-cold-start
about: All hosts lose power and boot at the same time. All services start at once, as soon as there is a leader.
seed: 16
cluster: { managers: [ m1, m2, m3 ], workers: [ w1, w2, w3 ] }
images:
  db: { health: { after: 12s, interval: 2s, start_period: 30s } }
timeline:
  - at: 1s
    docker:
      - "service create --name db --replicas 3 db"
      - "service create --name api --replicas 3 app"
      - "service create --name cache --replicas 3 app"
      - "service create --name front --replicas 3 app"
      - "service create --name jobs --replicas 3 app"
      - "service create --name mail --replicas 3 app"
      - "service create --name metrics --replicas 3 app"
      - "service create --name queue --replicas 3 app"
      - "service create --name search --replicas 3 app"
      - "service create --name web --replicas 3 --publish 8080:80 app"
  - { at: 50s, traffic: { name: users, to: "web:8080", through: [ m1, w1, w2, w3 ], rate: 40/s, for: 200s } }
  - { at: 60s, fault: { crash: [ m1, m2, m3, w1, w2, w3 ] } }
  - { at: 120s, fault: { restart: [ m1, m2, m3, w1, w2, w3 ] } }
until: 260s
expect:
  - { at: 59s, service: db, running: 3 }
  - { at: 59s, service: web, running: 3 }
  - { at: 128s, cluster: { leader: none }, because: "No manager knows a leader, so an election timeout of 10 to 19 s has to expire first." }
  - { between: [ 128s, 180s ], cluster: { leader: [ m1, m2, m3 ] } }
  - { by: 220s, cluster: { leader: [ m1, m2, m3 ], ready: 6 } }
  - { over: [ 61s, 134s ], traffic: users, ok: 0, because: "No container has survived. Nothing runs before the earliest election, 10 s after the boot, and the restart delay of 5 s." }
  - { sometimes: [ 130s, 200s ], service: web, running: 0, because: "The agents report their lost containers as soon as they have a session." }
  - { over: [ 240s, 250s ], traffic: users, failed: 0, because: "A node can take more than a minute to learn the backends again." }
  - { by: 250s, service: db, running: 3 }
  - { by: 250s, service: api, running: 3 }
  - { by: 250s, service: cache, running: 3 }
  - { by: 250s, service: front, running: 3 }
  - { by: 250s, service: jobs, running: 3 }
  - { by: 250s, service: mail, running: 3 }
  - { by: 250s, service: metrics, running: 3 }
  - { by: 250s, service: queue, running: 3 }
  - { by: 250s, service: search, running: 3 }
  - { by: 250s, service: web, running: 3 }
