name: who-knows-the-swarm
title: Who knows the swarm?
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  until: 10s
intro:
  - A container is a program that runs in isolation, started from an image such as nginx. A node is a machine with
    Docker that belongs to a swarm. A service asks the swarm for copies of a container, and each copy is a replica.
    The swarm runs it as a task.
  - This swarm has three nodes, and the service web has three replicas.
predict:
  question: "`docker node ls` lists nodes. What does it print on worker1?"
  answers: [ All three nodes, Only worker1, An error ]
  right: c
steps:
  - say: You are on manager1. List the nodes, and the replicas of web.
    do: [ docker node ls, docker service ps web ]
    view: hosts
    see: One node is the manager. The other two are workers, and all three run a replica. The manager is the leader,
      and its `term` counts elections.
    prints: [ Leader, web.3 ]
  - say: Log in to worker1, and ask the same question.
    do: [ ssh worker1, docker node ls ]
    select: worker1
    see: worker1 refuses to answer.
    prints: This node is not a swarm manager
  - say: Ask worker1 for its own containers instead.
    do: docker ps
    see: It knows the one container that it runs, and nothing about the other two.
    prints: web.2
    lacks: [ web.1, web.3 ]
explain:
  - Only managers know the swarm. They keep the nodes, the services and everything else in a replicated log, the Raft
    log. A worker knows the addresses of its managers, and runs what they tell it to.
  - So commands about nodes and services go to a manager. A node's role is not fixed, though.
goal:
  say: Make `docker node ls` list all three nodes on worker1 and on worker2.
  checks:
    - say: worker1 lists all three nodes
      expect: [ { at: 10s, on: worker1, run: docker node ls, prints: [ manager1, worker1, worker2 ] } ]
    - say: worker2 lists all three nodes
      expect: [ { at: 10s, on: worker2, run: docker node ls, prints: [ manager1, worker1, worker2 ] } ]
    - say: web keeps its three replicas
      expect: [ { always: [ start, 10s ], service: web, alive: 3 } ]
hints:
  - Read the error on worker1 to its end.
  - Only a manager can change roles. `docker node --help` lists what it can do with a node.
  - On manager1, `docker node promote` takes the names of nodes.
solution: docker node promote worker1 worker2
also_right:
  - docker node update --role manager worker1; docker node update --role manager worker2
wrong:
  - docker node promote worker1
  - |
    ssh worker1
    docker swarm leave
    docker swarm init
  - docker node update --label-add role=manager worker1; docker node update --label-add role=manager worker2
