name: killed-on-a-frozen-host
about: Containers are killed while their engines stand still. The engines hear of it when they go on, and one that was told to stop ends then.
cluster: { managers: 1, workers: [ w1, w2 ], settings: { heartbeat: 10s } }
images: { stubborn: { ignores_stop: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --constraint node.hostname==w1 app:1" }
  - { at: 0s, docker: "service create --detach --name api --constraint node.hostname==w2 stubborn:1" }
  - { at: 20s, fault: { stop: w2 } }
  - { at: 21s, fault: { freeze: [ w1, w2 ] } }
  - { at: 22s, fault: { kill_task: web.1 } }
  - { at: 22s, fault: { kill_task: api.1 } }
  - { at: 25s, fault: { thaw: [ w1, w2 ] } }
  - { at: 26s, fault: { restart: w2 } }
until: 50s
expect:
  - { at: 24s, task: web.1, state: running }
  - { at: 26s, task: web.1, desired: Ready }
  - { at: 27s, node: w2, status: Ready }
