name: maintenance
title: Maintenance
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - at: 0s
      docker: [ "node update --availability pause manager1", "service create --name shop --publish 8080:80 nginx" ]
    - { at: 5s, docker: "node update --availability active manager1" }
  until: 10s
intro: worker1 needs a new disk. Draining a node tells the swarm to run its tasks elsewhere. The only replica of shop runs
  on worker1.
predict:
  question: You drain worker1. What do the users of shop notice?
  answers:
    - No answer for about three seconds
    - "Nothing: the new task starts first"
    - No answer until worker1 is active again
  right: a
steps:
  - say: Let users send requests, and drain the node.
    do:
      - "traffic to: shop:8080, through: manager1, rate: 20/s, for: 12s"
      - sleep 2
      - docker node update --availability drain worker1
      - sleep 1
      - curl manager1:8080
    view: loop
    select: shop
    see: The old task takes no more requests, and the new one waits for it to end.
    prints: "curl: (7)"
  - say: Try again three seconds later.
    do: [ sleep 3, curl manager1:8080 ]
    wait: 9s
    see: The replacement answers, from another node.
    prints: shop.1
    lacks: "curl: ("
explain:
  - Draining stops all tasks of the node at once. Their replacements start when the old ones have ended.
  - A service with replicas elsewhere loses nothing, because a task leaves the load balancers before it stops. Before you
    drain a node, `docker node ps worker1` shows what is on it.
goal:
  say: worker1 will be switched off when you are done. Drain it without losing a single request, and leave shop with one
    replica.
  test:
    - { at: start, traffic: { name: users, to: "shop:8080", through: manager1, rate: 10/s, for: 20s } }
    - { at: 10s, fault: { crash: worker1 } }
  checks:
    - say: worker1 is drained and empty
      expect: [ { at: 9s, node: worker1, availability: drain, alive: 0 } ]
    - say: No request is lost, from your first command on
      expect: [ { over: [ start, 20s ], traffic: users, failed: 0 } ]
    - say: shop has one replica in the end
      expect: [ { at: 20s, service: shop, replicas: 1/1 } ]
hints:
  - Something has to answer while the task on worker1 stops.
  - A second replica for a minute is enough.
solution: |
  docker service scale shop=2
  docker node update --availability drain worker1
  sleep 5
  docker service scale shop=1
also_right:
  - |
    docker node update --availability pause worker1
    docker service update --update-order start-first --force shop
    docker node update --availability drain worker1
wrong:
  - docker node update --availability drain worker1
  - docker service scale shop=2; docker node update --availability drain worker1
  - docker service update --update-order start-first shop; docker node update --availability drain worker1
