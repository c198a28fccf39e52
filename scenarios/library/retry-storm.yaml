name: retry-storm
about: A burst of five seconds fills the queues. Clients time out and retry, and their retries keep the service overloaded for good.
# The replicas answer 20 requests a second, and users send 12. With three retries each, that becomes 48, and the programs
# answer too late for nearly all: a metastable failure. A short backoff does not help. One that is longer
# than the burst does, and so do fewer retries:
#   swarm-sim sweep retry-storm --vary retries=0,3 --vary backoff=100ms,10s --seeds 0..8
params: { retries: 3, backoff: 100ms }
cluster: { managers: [ m1 ], workers: [ w1 ] }
images:
  app: { server: { takes: 100ms, at_once: 1, queue: 100 } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 2 --publish 80:80 app" }
  - { at: 5s, traffic: { name: users, to: "web:80", through: [ m1 ], rate: 12/s, timeout: 1s, retries: "${retries}", backoff: "${backoff}", for: 80s } }
  - { at: 20s, traffic: { name: burst, to: "web:80", through: [ m1 ], rate: 20/s, timeout: 1s, for: 5s } }
until: 90s
# These hold for any retries and backoff, so that a sweep ranks by availability.
expect:
  - { over: [ 5s, 20s ], traffic: users, availability: { min: 100% }, p99: 110ms, because: "The replicas are only 60 % busy." }
  - { over: [ 22s, 25s ], traffic: users, availability: { max: 10% }, because: "The burst makes requests wait longer than their timeout." }
  - { traffic: burst, failed: { min: 1 } }
  - { traffic: users, failed: { min: 1 } }
  - { service: web, downtime: { max: 0s }, because: "No task fails, so Swarm sees nothing to repair." }
