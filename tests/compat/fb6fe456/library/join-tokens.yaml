# Tokens are only needed to join; afterwards, nodes use certificates. After a leak, rotate the token and check the
# nodes.
# CA-002, CA-008, CLU-039
name: join-tokens
about: A leaked token is rotated. New nodes need the new token; existing nodes stay until they are removed.
seed: 11
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
    - { name: guest, swarm: false }
    - { name: other, swarm: false }
timeline:
  - { at: 0s, id: guest, on: guest, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 1s, docker: "service create --name web --replicas 4 --publish 8080:80 nginx" }
  - { at: 30s, id: rotate, docker: "swarm join-token --rotate worker" }
  - { at: 40s, id: old, on: other, docker: "swarm join --token old-worker-token 192.168.56.10:2377" }
  - { at: 55s, id: short, on: other, docker: "swarm join --token SWMTKN-1-short 192.168.56.10:2377" }
  - { at: 60s, id: foreign, on: other, docker: "swarm join --token foreign-worker-token 192.168.56.10:2377" }
  - { at: 79s, traffic: { name: neighbours, to: "web:8080", through: [ guest ], rate: 30/s, for: 40s } }
  - { at: 80s, id: remove, docker: "node rm --force guest" }
  - { at: 100s, id: in-vain, on: guest, docker: info }
until: 130s
expect:
  - { command: guest, prints: "This node joined a swarm as a worker.", because: "Any host that has the token and can reach a manager can join." }
  - { by: 1s, node: guest, status: Ready }
  - { command: rotate, prints: "Successfully rotated worker join token.\n\nTo add a worker to this swarm, run the following command:" }
  - { always: [ 30s, 79s ], node: guest, status: Ready, because: "The rotation does not affect existing nodes." }
  - { command: old, fails: "rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster" }
  - { by: 55s, command: short, fails: "Error response from daemon: invalid join token", because: "The token is malformed, so no manager is contacted." }
  - { between: [ 69.9s, 70.1s ], command: foreign, fails: "remote CA does not match fingerprint. Expected:", because: "It tries five times, with two seconds after each attempt." }
  - { at: 79s, node: guest, running: 1 }
  - { command: remove, prints: "guest" }
  - { by: 90s, service: web, running: 4, because: "The task of the removed node is replaced." }
  - { over: [ 80s, 119s ], traffic: neighbours, failed: 0, because: "Containers on the removed node keep running, and its ports stay open, until they are stopped there." }
  - { at: 90s, node: guest, status: none }
