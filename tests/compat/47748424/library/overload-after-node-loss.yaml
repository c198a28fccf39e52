name: overload-after-node-loss
about: Three replicas are 70 % busy, and one loses its node. The other two cannot keep up, so latency rises to seconds.
# A replica answers 10 requests a second, and users send 21. `--report DIR` shows the effect in latency.svg. To find the
# number of replicas that can lose a node (N+1):
#   swarm-sim sweep overload-after-node-loss --vary replicas=3,4,5 --seeds 0..8
params: { replicas: 3 }
cluster:
  managers: [ { name: m1, availability: drain } ]
  # Each replica has a worker of its own, and none is spare.
  workers: "${replicas}"
images:
  app: { server: { takes: { uniform: [ 50ms, 150ms ] }, at_once: 1, queue: 500 } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas ${replicas} --replicas-max-per-node 1 --publish 80:80 app" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [ m1 ], rate: 21/s, connect_timeout: 100ms, retries: 5, backoff: 100ms, for: 140s } }
  - { at: 30s, fault: { crash: worker-1, for: 70s } }
until: 150s
# These hold for three replicas or more, so that a sweep ranks by availability. This objective needs four:
#   - { over: [ 45s, 100s ], traffic: users, p99: 300ms }
expect:
  - { over: [ 5s, 29s ], traffic: users, availability: { min: 100% }, p99: 300ms, because: "At 70 % load, requests hardly wait." }
  - { service: web, downtime: { max: 0s }, because: "The other replicas serve throughout." }
  - { over: [ 45s, 100s ], traffic: users, failed: { max: 0.1% }, because: "Neither downtime nor failures show an overload. Latency does." }
  - { over: [ 130s, 145s ], traffic: users, p99: 300ms, because: "The node is back, and the queues have drained." }
