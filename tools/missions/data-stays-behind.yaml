name: data-stays-behind
title: The data stays behind
scenario:
  cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, worker2 ] }
  images: { redis: { server: { ports: [ 6379 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name db --mount type=volume,source=data,target=/data redis" }
    - { at: 8s, script: "ssh worker1 'docker exec db.1 sh -c \"echo order-1 > /data/orders\"'" }
  until: 10s
intro: A volume keeps files when its container ends. The database db runs on worker1, and has written an order to the volume
  data, which it mounts at `/data`.
predict:
  question: You drain worker1, and db moves to worker2. What does it find in `/data`?
  answers: [ The order, Nothing, "It does not start, because the volume is missing" ]
  right: b
steps:
  - say: Read the order.
    do: ssh worker1 docker exec db.1 cat /data/orders
    view: hosts
    select: worker1
    see: It is there.
    prints: order-1
  - say: Drain worker1, and read the order where db runs now.
    do:
      - docker node update --availability drain worker1
      - sleep 15
      - ssh worker2 docker exec db.1 cat /data/orders
    select: worker2
    see: db runs, and its order is gone.
    prints: No such file or directory
    expect: [ { at: 15s, node: worker2, alive: 1 } ]
  - say: List the volumes of both workers.
    do: [ ssh worker1 docker volume ls, ssh worker2 docker volume ls ]
    see: Each has a volume called data. They share nothing but the name.
    prints: data
explain:
  - A volume belongs to one node. The desired state has only its name, and a node that lacks the volume creates an empty one.
  - So the swarm sees nothing to repair. The order is still on worker1, where no task reads it.
goal:
  say: worker1 will be switched off, more than once and for an unknown time. Make sure that db stays with its data and never
    starts on another node, and that it has its order afterwards.
  test:
    - { at: 20s, fault: { crash: worker1, for: 60s } }
    - { at: 130s, fault: { crash: worker1, for: 600s } }
  checks:
    - say: db never runs on another node
      expect:
        - { always: [ start, 770s ], node: worker2, alive: 0 }
        - { always: [ start, 770s ], node: manager1, alive: 0 }
    - say: db has its order after each restart
      expect:
        - { at: 120s, service: db, replicas: 1/1 }
        - { at: 120s, on: worker1, run: docker exec db.1 cat /data/orders, prints: order-1 }
        - { at: 770s, service: db, replicas: 1/1 }
        - { at: 770s, on: worker1, run: docker exec db.1 cat /data/orders, prints: order-1 }
  done: db is down for as long as its node is. To move with its data, it needs storage that all nodes share.
hints:
  - The scheduler does not know where the data is.
  - Tell it, with a constraint.
solution: docker service update --constraint-add node.hostname==worker1 db
also_right:
  - docker node update --label-add data=here worker1; docker service update --constraint-add node.labels.data==here db
wrong:
  - ssh worker2 docker volume create data
  - docker service update --constraint-add node.role==worker db
  - docker service update --restart-condition none db
  - docker service rm db; docker service create --name db --constraint node.hostname==worker1 --mount type=volume,target=/data redis
  - docker swarm update --dispatcher-heartbeat 60s; sleep 10
