# Services call each other without end: slowly with retries, and in no time at all. Each request stops at 1000 calls.
name: calls-in-a-cycle
cluster: { managers: [m1] }
images:
  x: { server: { takes: 10ms, calls: [{ to: "b:80", retries: 1, timeout: 1s }] } }
  y: { server: { takes: 10ms, calls: ["a:80"] } }
  z: { server: { takes: 0s, calls: ["c:80"] } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay net
      - service create -d --name a --network net -p 80:80 x
      - service create -d --name b --network net y
      - service create -d --name c --network net -p 81:80 z
  - { at: 5s, traffic: { name: users, to: "a:80", through: [m1], rate: 1/s, for: 1s } }
  - { at: 5s, traffic: { name: instant, to: "c:81", through: [m1], rate: 1/s, for: 2s } }
until: 30s
expect:
  - { at: 30s, traffic: users, failed: 1 }
  - { at: 30s, traffic: instant, timeout: 2 }
  - { at: 30s, traffic: "z->c", sent: 2000 }
