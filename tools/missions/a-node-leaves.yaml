name: a-node-leaves
title: A node leaves
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  until: 10s
intro: The machine worker2 is needed elsewhere. It runs one of the three replicas of web.
predict:
  question: You run `docker swarm leave` on worker2. What does `docker node ls` say about it half a minute later?
  answers: [ "Nothing: it is gone from the list", It is Ready, It is Down ]
  right: c
steps:
  - say: Let worker2 leave.
    do: ssh worker2 docker swarm leave
    view: hosts
    select: worker2
    wait: 30s
    see: Its replica has been replaced on another node.
    expect: [ { at: 30s, service: web, alive: 3 }, { at: 30s, node: worker2, status: Down, alive: 0 } ]
  - say: Ask the manager.
    do: docker node ls
    see: worker2 is still in the list, as Down.
    prints: [ worker2, Down ]
explain:
  - Leaving happens on the node alone. To the managers it looks like a failure, so they keep the node in their list in
    case it comes back. Only a manager can remove it from there.
  - Leaving does not change the join tokens either. Anyone who has seen one can add a machine to your swarm.
goal:
  say: worker2 has been sold, and its buyer has seen the join token for workers. Take worker2 out of the swarm for good.
  scenario:
    cluster: { managers: [ manager1 ], workers: [ worker1, worker2, { name: buyer, swarm: false } ] }
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
      - { at: 5s, script: "SEEN_BY_THE_BUYER=$(docker swarm join-token -q worker)" }
  test:
    - { at: 1s, fault: { restart: worker2 }, allow_no_effect: true }
  checks:
    - say: worker2 has left, and is not listed
      expect:
        - { at: 15s, node: worker2, status: none }
        - { at: 15s, on: worker2, run: docker info | grep Swarm, prints: inactive }
    - say: The token that the buyer has seen no longer works
      expect:
        - at: 20s
          on: buyer
          run: docker swarm join --token $SEEN_BY_THE_BUYER manager1:2377 || true
          prints: A valid join token is necessary
    - say: web runs three replicas on the other two nodes
      expect: [ { at: 25s, service: web, running: 3, alive: 3 }, { at: 25s, cluster: { ready: { min: 2 } } } ]
hints:
  - "There are three things to do: one on worker2, and two on the manager."
  - A manager removes a node only when it is Down. `sleep 20` lets time pass.
  - See `docker node rm --help` and `docker swarm join-token --help`.
solution: |
  ssh worker2 docker swarm leave
  sleep 20
  docker node rm worker2
  docker swarm join-token --rotate worker
also_right:
  - ssh worker2 docker swarm leave; ssh worker2 poweroff; sleep 20; docker node rm worker2; docker swarm join-token --rotate worker
  - |
    docker swarm join-token --rotate worker
    docker node update --availability drain worker2
    sleep 10
    ssh worker2 docker swarm leave
    docker node rm --force worker2
wrong:
  - |
    ssh worker2 docker swarm leave
    sleep 20
    docker node rm worker2
  - |
    ssh worker2 docker swarm leave
    sleep 20
    docker node rm worker2
    ssh buyer poweroff
  - ssh worker2 docker swarm leave; docker swarm join-token --rotate worker
  - ssh worker2 docker swarm leave; sleep 20; docker node rm worker2; docker swarm join-token --rotate manager
