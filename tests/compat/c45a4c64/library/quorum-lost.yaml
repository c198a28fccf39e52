# Without a majority, the cluster is frozen, not dead: running tasks continue, but nothing is repaired. First try to
# bring managers back; only force a new cluster if they are lost for good.
name: quorum-lost
about: Two of three managers are gone, and with them the quorum. Running tasks continue, but nothing can be changed or repaired.
seed: 12
cluster:
  managers:
    - { name: m1, availability: drain }
    - { name: m2, availability: drain }
    - { name: m3, availability: drain }
  workers: [ w1, w2, w3 ]
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  - { at: 50s, traffic: { name: users, to: "web:8080", through: [ w1, w2, w3 ], rate: 30/s, for: 65s } }
  - { at: 60s, fault: { crash: [ m2, m3 ] } }
  - { at: 61s, id: write, on: m1, docker: "service scale --detach web=9" }
  - { at: 63s, id: read, on: m1, docker: "service ls" }
  - { at: 100s, id: late, on: m1, docker: "node ls" }
  - { at: 120s, fault: { kill_task: web.1 } }
  - { at: 300s, fault: { restart: m2 } }
  - { at: 400s, id: story, on: m1, docker: [ "service ps --no-trunc web", "node ls" ] }
until: 420s
expect:
  - { at: 59s, service: web, running: 6 }
  - { command: write, fails: "rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status", because: "It waits for a majority until the leader steps down. It can still take effect later." }
  - { between: [ 69s, 80.1s ], command: write, fails: "node lost leader status" }
  - { command: read, prints: "6/6", because: "As long as a manager believes it is the leader, it answers from its own, possibly outdated state." }
  - { at: 69s, cluster: { leader: m1 }, because: "It notices at its second check, 10 to 20 s after the last answer." }
  - { at: 81s, cluster: { leader: none } }
  - { command: late, fails: "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online." }
  - { by: 100.01s, command: late, fails: "leader", because: "After ten seconds without a leader, a manager rejects requests immediately." }
  - { at: 115s, traffic: users, failed: 0, because: "Load balancers need no managers." }
  - { always: [ 81s, 299s ], service: web, replicas: 6/6, alive: { max: 6 }, because: "Without a leader, the end of a container cannot be recorded." }
  - { between: [ 299s, 360s ], cluster: { leader: [ m1, m2 ] } }
  - { by: 400s, service: web, running: { min: 6, max: 9 }, because: "The worker has kept the exit status of the container and reports it now." }
  - { command: story, prints: "task: non-zero exit (137)" }
  - { always: [ 2s, 310s ], task: web.2, state: Running, because: "No other task is replaced, unless a worker keeps trying a dead manager and is marked as Down." }
  - { always: [ 2s, 310s ], task: web.6, state: Running }
  - { at: 400s, node: w1, status: Ready }
  - { at: 400s, node: m3, status: Down }
