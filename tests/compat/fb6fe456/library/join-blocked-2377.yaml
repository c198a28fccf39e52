# The 20 seconds are the timeout of the client, not of the engine. Check that every node can reach 2377/tcp at the
# address that the manager advertises. It does not matter whether that address is public or private.
name: join-blocked-2377
about: Joins fail because of a blocked port, a wrong address, or a link that only works in one direction. The client gives up after at most 20 s, but the engine can continue in the background.
seed: 8
cluster:
  start: empty
  managers: [ { name: master, zone: inside, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, zone: outside, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, zone: outside, cpus: 2, memory: 2g, ip: 192.168.56.12 }
    - { name: worker3, zone: outside, cpus: 2, memory: 2g, ip: 192.168.56.13 }
timeline:
  - { at: 0s, id: init, on: master, docker: "swarm init --advertise-addr 192.168.56.10" }
  - { at: 1s, fault: { cut: [ inside, outside ], for: 59s } }
  - { at: 1s, id: blocked, on: worker1, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 22s, id: pending, on: worker1, docker: info }
  - { at: 23s, id: list, on: master, docker: "node ls" }
  - { at: 50s, id: late, on: worker2, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  # The port is open now, but the external address of the manager, which the others cannot reach, is no better than a
  # blocked port.
  - { at: 80s, id: elsewhere, on: worker3, docker: "swarm join --token worker-token 203.0.113.10:2377" }
  - { at: 101s, id: elsewhere-pending, on: worker3, docker: info }
  - { at: 150s, id: given-up, on: worker3, docker: [ "info", "swarm leave" ] }
  # The leader connects back to a new manager before it becomes a member, whichever manager was asked to join.
  - { at: 151s, on: master, docker: "node promote worker2" }
  - { at: 160s, fault: { cut: [ master, worker3 ], one_way: true } }
  - { at: 161s, id: no-way-back, on: worker3, docker: "swarm join --token manager-token 192.168.56.12:2377" }
  - { at: 190s, id: members, on: master, docker: "node ls" }
until: 200s
expect:
  - { command: init, prints: "docker swarm join --token SWMTKN-1-" }
  - { between: [ 20.9s, 21s ], command: blocked, fails: "Error response from daemon: Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the \"docker info\" command to see the current swarm status of your node." }
  - { at: 23s, node: worker1, status: none, because: "It never requested a certificate, so there is no node object." }
  - { command: pending, prints: " Swarm: pending\n" }
  - { command: list, prints: "master     Ready     Active         Leader" }
  - { command: late, prints: "This node joined a swarm as a worker.", because: "It was still trying when the port opened." }
  - { by: 70s, node: worker2, status: Ready }
  - { between: [ 99.9s, 100s ], command: elsewhere, fails: "Timeout was reached before node joined." }
  - { command: elsewhere-pending, prints: " Swarm: pending\n" }
  - { command: given-up, prints: " Swarm: error\n", because: "It gives up after five attempts and waits for a `swarm leave`." }
  - { between: [ 161s, 180.9s ], command: no-way-back, fails: "could not connect to prospective new cluster member using its advertised address", because: "The leader tries for 5 s to reach the new member." }
  - { at: 160s, node: worker2, manager: reachable }
  - { command: members, prints: [ "master     Ready     Active         Leader", "worker2    Ready     Active         Reachable" ] }
  - { at: 190s, node: worker3, manager: none, because: "It is already a node, but not a Raft member." }
