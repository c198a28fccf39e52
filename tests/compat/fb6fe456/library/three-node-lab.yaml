# The token determines the role, and only managers can read or change the cluster. A worker only knows the addresses of
# its managers.
name: three-node-lab
about: Three hosts become one cluster. The same command works on the manager and is rejected on a worker.
seed: 2
cluster:
  start: empty
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
timeline:
  - { at: 0s, id: init, on: master, docker: "swarm init --advertise-addr 192.168.56.10" }
  - { at: 5s, id: join1, on: worker1, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 8s, id: join2, on: worker2, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 12s, id: list, on: master, docker: "node ls" }
  - { at: 14s, id: list-on-worker, on: worker1, docker: "node ls" }
  - { at: 15s, id: create-on-worker, on: worker1, docker: "service create --name x nginx" }
  - { at: 16s, id: join-again, on: worker2, docker: "swarm join --token worker-token 192.168.56.10:2377" }
  - { at: 18s, id: tokens, on: master, docker: [ "swarm join-token worker", "swarm join-token -q worker", "swarm join-token manager" ] }
  - { at: 20s, id: info, on: worker1, docker: info }
until: 30s
expect:
  - { command: init, prints: " 192.168.56.10:2377\n" }
  - { command: join1, prints: "This node joined a swarm as a worker.\n" }
  - { command: join2, prints: "This node joined a swarm as a worker.\n" }
  - { sometimes: [ 5s, 5.1s ], node: worker1, status: Unknown, because: "The node object exists before its agent registers." }
  - { between: [ 5s, 5.3s ], node: worker1, status: Ready, because: "No step of a join takes long." }
  - { between: [ 8s, 8.3s ], node: worker2, status: Ready }
  - { at: 12s, node: master, status: Ready, manager: leader }
  - { at: 12s, node: worker1, manager: none }
  - { at: 12s, cluster: { ready: 3 } }
  # The asterisk marks the node that answers; a worker has no manager status.
  - command: list
    prints:
      - " *   master     Ready     Active         Leader           29."
      - "     worker1    Ready     Active                          29."
      - "     worker2    Ready     Active                          29."
  - { command: list-on-worker, fails: "Error response from daemon: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager." }
  - { command: create-on-worker, fails: "Please run this command on a manager node or promote the current node to a manager." }
  - { command: join-again, fails: "This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and join another one." }
  - { always: [ 12s, 30s ], cluster: { ready: 3 }, because: "A rejected join changes nothing." }
  - command: tokens
    prints:
      - "To add a worker to this swarm, run the following command:\n\n    docker swarm join --token SWMTKN-1-"
      - "To add a manager to this swarm, run the following command:\n\n    docker swarm join --token SWMTKN-1-"
  - command: info
    prints:
      - " Swarm: active\n  NodeID: "
      - "  Is Manager: false\n  Node Address: 192.168.56.11\n  Manager Addresses:\n   192.168.56.10:2377\n"
    because: "A worker knows nothing about the swarm except the addresses of its managers."
