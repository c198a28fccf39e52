# One of everything that a scenario can say.
name: everything
about: Every key of the format at least once.
seed: 7
params: { version: "1.28", lost_at: 60s, n: 3, price: $5 }
cluster:
  start: settled
  managers:
    - m1
    - { name: m2, zone: az2, ip: 172.31.0.1 }
    - { name: m3, zone: az2, swarm: false }
  workers:
    - { name: w1, zone: az1, labels: { disk: ssd, price: "$$${n}" }, cpus: 2.5, memory: 8g, generic: { gpu: 2, fpga: [a, b] } }
    - { name: w2, zone: az2, availability: pause, platform: linux/aarch64, ip: 172.31.1.2 }
  links:
    - { between: [az1, az2], latency: 3ms, jitter: 1ms, loss: 0.1% }
    - { between: [az1, az1], latency: 50us }
    - { between: [az2, default] }
  settings:
    heartbeat: 2s
    history: -1
    snapshot_interval: 500
    ties: seeded
    scheduler: classic-binpack
    latency: 0.1ms
    latency_between_zones: 2ms
    persist: [1ms, 2ms]
    call_limit: 10s
    pull: 3s
    prepare: 100ms
    start: 150ms
    stop: 50ms
images:
  nginx: { pull: 20s, cached: [w1, az2], prepare: 0s, start: 300ms, stop: 200ms }
  "nginx:1.28": { cached: all }
  slow: { pull: 1m }
  ghost: { missing: true }
  hidden: { cached: none }
  crasher: { exit: { code: 1, after: 1s } }
  stubborn: { ignores_stop: true, on: { w2: { exit: { code: 137, after: 500ms } } } }
  api: { health: { after: 12s, until: 75s, interval: 5s, timeout: 1s, retries: 2, start_period: 3s, start_interval: 1s } }
  front:
    server:
      listens_after: 4s
      takes: { uniform: [10ms, 30ms] }
      at_once: 8
      queue: 16
      hangs_after: 1h
      slow_start: { times: 5, for: 10s }
      calls: ["web:80", { to: "tasks.web:80", keep_alive: true, dns: cached, timeout: 2s, connect_timeout: 1s, retries: 1 }]
    on: { w2: { server: { takes: { exponential: 50ms } } } }
timeline:
  - at: 0s
    docker:
      - service create --name web --replicas ${n} --publish 8080:80 nginx:${version}
      - service create --name agent --mode global nginx
  - { at: 1.5s, id: more, on: m2, docker: "service scale web=9" }
  - { at: 30s, fault: { crash: w1, for: 5s } }
  - { at: 31s, fault: { kill: [m1, m2], containers: survive } }
  - { at: 32s, fault: { restart: [m1, m2] } }
  - { at: 33s, fault: { stop: az1 } }
  - { at: 34s, fault: { restart: all } }
  - { at: 35s, fault: { freeze: w1 } }
  - { at: 35s, fault: { thaw: w1 } }
  - { at: 36s, fault: { cut: [w1, all], for: 14s } }
  - { at: 37s, fault: { cut: [[m1, w1], [m2, w2]], one_way: true } }
  - { at: 40s, fault: { heal: [m1, m2] } }
  - { at: 45s, fault: { slow: [az1, az2], by: 50ms, for: 1s } }
  - { at: 50s, fault: { loss: [az1, az2], rate: 12.5% } }
  - { at: 50s, fault: { slow_disk: [m1], by: 20ms, for: 10s } }
  - { at: 51s, fault: { kill_task: web.2 } }
  - { at: 52s, fault: { kill_task: agent.w1 } }
  - { at: 53s, fault: { block: [w1, all], port: [7946, 4789], for: 1s } }
  - { at: 53s, fault: { gossip_loss: [az1, az2], rate: 30%, one_way: true } }
  - { at: 54s, traffic: { name: users, to: "web:8080", through: [w1, az2], rate: 6/s, arrivals: poisson, for: 30s, check: { every: 1s, falls: 2, rises: 1 }, keep_alive: true, clients: 10, retries: 2 } }
  - { at: 54s, traffic: { name: inner, to: "web.back:80", from: agent, users: 5, think: { exponential: 1s }, for: 30s, dns: cached, timeout: 3s, connect_timeout: 500ms } }
  - { at: "${lost_at}", fault: { crash: [w1, w2] } }
  - { at: 121s, note: "Nothing moves back." }
expect:
  - { at: 29s, service: web, running: 6, replicas: 6/6, pending: 0, tasks: { max: 12 }, update: none }
  - { between: [69s, 77s], node: w1, status: DOWN, availability: Active, manager: none, running: { min: 0, max: 2 } }
  - { by: 1m40s, service: web, update: Rollback Completed }
  - { always: [29s, 60s], service: web, running: { min: 6 } }
  - { never: [29s, 60s], node: "w1#2", status: none }
  - { sometimes: [0s, 121s], task: web.2, state: running, desired: RUNNING, node: [w1, w2], error: "no suitable" }
  - { at: 90s, task: agent.w1, state: Failed }
  - { at: 90s, cluster: { leader: [m1, m2], ready: { min: 2, max: 4 } } }
  - { at: 91s, cluster: { leader: none } }
  - { command: more, succeeds: true }
  - { by: 20s, command: more, fails: "context deadline exceeded", because: "No leader." }
  - { at: 84s, traffic: users, sent: 180, ok: { min: 100 }, failed: { max: 80 }, refused: 0, black_hole: { max: 9 }, reset: 0, timeout: 0, entry_down: 0, unresolved: 0, retried: 0, tasks: 3, p50: 20ms, p90: { max: 30ms }, p99: { min: 1ms, max: 40ms }, max: { min: 5ms } }
  - { over: [60s, 70s], traffic: inner, failed: 0 }
