name: form-a-swarm
title: From machines to a swarm
scenario:
  cluster:
    start: empty
    managers: [ { name: manager1, ip: 192.168.56.10 } ]
    workers: [ { name: worker1, ip: 192.168.56.11 }, { name: worker2, ip: 192.168.56.12 } ]
  images: { nginx: { server: { ports: [ 80 ] } } }
  until: 1s
intro: Three machines run Docker, and know nothing of each other. `docker swarm init` makes one of them the first
  manager of a new swarm.
predict:
  question: You create a service with two replicas before any worker has joined. What happens?
  answers: [ Both run on the manager, Both wait for a worker, The command is refused ]
  right: a
steps:
  - say: Start a swarm. The other nodes will look for the manager at the address that it advertises.
    do: [ docker info | grep Swarm, docker swarm init --advertise-addr 192.168.56.10 ]
    view: hosts
    see: manager1 is a swarm of one node, and has printed the command with which a worker joins.
    prints: [ "Swarm: inactive", docker swarm join --token ]
  - say: Create the service.
    do: docker service create --name web --replicas 2 nginx
    see: Both replicas run on manager1.
    wait: 10s
    expect: [ { at: 10s, node: manager1, alive: 2 } ]
  - say: Keep the token for workers in a variable, and let worker1 join with it.
    do:
      - TOKEN=$(docker swarm join-token -q worker)
      - ssh worker1 docker swarm join --token $TOKEN 192.168.56.10:2377
      - docker node ls
    wait: 5s
    see: The swarm has two nodes. worker1 has nothing to do yet.
    prints: This node joined a swarm as a worker.
explain:
  - A manager is a worker too, unless you tell it otherwise. One node is a complete swarm.
  - A machine joins with the address of a manager and a token. The token is the password of the swarm, and it decides
    the role of the new node.
goal:
  say: Here are four new machines. Form one swarm in which manager1, manager2 and manager3 are managers, and worker1 is
    a worker. manager1 has the address 192.168.56.10.
  scenario:
    cluster:
      start: empty
      managers:
        - { name: manager1, ip: 192.168.56.10 }
        - { name: manager2, ip: 192.168.56.11 }
        - { name: manager3, ip: 192.168.56.12 }
      workers: [ { name: worker1, ip: 192.168.56.13 } ]
  checks:
    - say: Four nodes are Ready in one swarm
      expect: [ { at: 10s, cluster: { ready: 4 } } ]
    - say: The three managers know worker1
      expect:
        - { at: 10s, on: manager1, run: docker node ls, prints: worker1 }
        - { at: 10s, on: manager2, run: docker node ls, prints: worker1 }
        - { at: 10s, on: manager3, run: docker node ls, prints: worker1 }
    - say: worker1 is a worker
      expect: [ { at: 10s, node: worker1, status: Ready, manager: none } ]
hints:
  - Only one machine runs `docker swarm init`. The others join it.
  - There are two tokens. The output of `docker swarm init` says how to get the second.
  - "`docker swarm join-token manager` prints a command. Run it on manager2 and manager3, after `ssh manager2` and so on."
solution: |
  docker swarm init --advertise-addr 192.168.56.10
  MANAGER=$(docker swarm join-token -q manager)
  WORKER=$(docker swarm join-token -q worker)
  ssh manager2 docker swarm join --token $MANAGER 192.168.56.10:2377
  ssh manager3 docker swarm join --token $MANAGER 192.168.56.10:2377
  ssh worker1 docker swarm join --token $WORKER 192.168.56.10:2377
also_right:
  - |
    docker swarm init --advertise-addr 192.168.56.10
    TOKEN=$(docker swarm join-token -q worker)
    for host in manager2 manager3 worker1; do ssh $host docker swarm join --token $TOKEN 192.168.56.10:2377; done
    docker node promote manager2 manager3
wrong:
  - for host in manager1 manager2 manager3 worker1; do ssh $host docker swarm init; done
  - |
    docker swarm init --advertise-addr 192.168.56.10
    TOKEN=$(docker swarm join-token -q worker)
    for host in manager2 manager3 worker1; do ssh $host docker swarm join --token $TOKEN 192.168.56.10:2377; done
  - |
    docker swarm init --advertise-addr 192.168.56.10
    TOKEN=$(docker swarm join-token -q manager)
    for host in manager2 manager3 worker1; do ssh $host docker swarm join --token $TOKEN 192.168.56.10:2377; done
