# Swarm mode is built into the engine: one command creates a working cluster with one node. The managers hold its state,
# so the services are gone when the last manager leaves.
name: one-node-swarm
about: An engine creates its own swarm, runs a service, and leaves. The service is gone with the swarm.
seed: 1
cluster:
  start: empty
  managers: [ { name: dev01, ip: 198.51.100.222 } ]
timeline:
  - { at: 0s, id: before, docker: info }
  - { at: 1s, id: outside, docker: "node ls" }
  - { at: 2s, id: init, docker: "swarm init --advertise-addr 198.51.100.222" }
  - { at: 3s, id: look, docker: [ info, "node ls", "network ls", "network inspect ingress" ] }
  - { at: 5s, docker: "service create --replicas 1 --name helloworld alpine ping docker.com" }
  - { at: 15s, id: service, docker: [ "service ls", "service ps helloworld" ] }
  - { at: 20s, id: again, docker: "swarm init" }
  - { at: 25s, id: leave, docker: "swarm leave" }
  - { at: 30s, id: force, docker: [ "swarm leave --force", info ] }
  - { at: 40s, id: after, docker: "service ls" }
until: 45s
expect:
  - { command: before, prints: " Swarm: inactive\n" }
  - { command: outside, fails: "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm and try again." }
  - command: init
    prints:
      - "Swarm initialized: current node ("
      - "To add a worker to this swarm, run the following command:\n\n    docker swarm join --token SWMTKN-1-"
      - " 198.51.100.222:2377\n"
  - { by: 2.05s, cluster: { leader: dev01 }, because: "A single manager leads at once, without an election timeout." }
  - { between: [ 2s, 3s ], node: dev01, status: Ready, manager: leader }
  - command: look
    prints:
      - " Swarm: active\n"
      - "  Is Manager: true\n"
      - "  Managers: 1\n  Nodes: 1\n"
      - " *   dev01      Ready     Active         Leader "
      - "ingress           overlay   swarm\n"
      - "\"Subnet\": \"10.0.0.0/24\""
      - "\"Gateway\": \"10.0.0.1\""
  - { between: [ 5.6s, 5.8s ], service: helloworld, running: 1, because: "50 ms debounce, 100 ms assignment, 200 ms preparation, 300 ms start, and up to 100 ms until the report arrives." }
  - { command: service, prints: [ "helloworld   replicated   1/1", "helloworld.1   alpine:latest   dev01     Running" ] }
  - { command: again, fails: "This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and join another one." }
  - { command: leave, fails: "You are attempting to leave the swarm on a node that is participating as a manager. Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message." }
  - { command: force, prints: [ "Node left the swarm.\n", " Swarm: inactive\n" ] }
  - { command: after, fails: "This node is not a swarm manager." }
  - { at: 44s, cluster: { leader: none } }
  - { at: 45s, service: helloworld, alive: 0 }
