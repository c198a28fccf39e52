name: a-partition
title: A node is cut off
scenario:
  cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, worker2 ] }
  images: { redis: { server: { ports: [ 6379 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name db redis" }
  until: 10s
intro: The database db has one replica, on worker1. That machine is about to lose its network, but not its power. This is
  called a partition.
predict:
  question: How many containers of db run half a minute later?
  answers: [ None, One, Two ]
  right: c
steps:
  - say: Cut worker1 off, wait, and ask the manager.
    do: [ cut worker1 all, sleep 30, docker service ps db ]
    view: loop
    select: db
    see: The manager has given up worker1, and started db on worker2. One task is desired, and one is recorded.
    prints: worker2
    expect: [ { at: 30s, service: db, alive: 2 }, { at: 30s, node: worker1, status: Down } ]
  - say: Now ask worker1 itself.
    do: ssh worker1 docker ps
    view: hosts
    select: worker1
    see: The old container still runs. Nobody could tell it to stop.
    prints: db.1
  - say: Repair the network.
    do: [ heal worker1 all, sleep 20 ]
    see: worker1 has learnt that its task was given up, and has stopped it.
    expect: [ { at: 21s, service: db, alive: 1 }, { at: 21s, node: worker1, alive: 0 } ]
explain:
  - A manager cannot tell a dead node from one that is cut off. It misses the heartbeats of both, and replaces their tasks.
  - So one replica means one task in the record, not at most one container. Two databases can accept different orders, which
    is called split brain.
goal:
  say: One of the workers will be cut off, more than once and for an unknown time. Make sure that db does not run twice
    meanwhile, and that it runs when the network is back. It has to stay on a worker.
  any: { worker: [ worker1, worker2 ] }
  test:
    - { at: 20s, fault: { cut: [ "${worker}", all ], for: 90s } }
    - { at: 160s, fault: { cut: [ "${worker}", all ], for: 600s } }
  checks:
    - say: db runs on a worker before the partition
      expect:
        - { at: 19s, service: db, alive: 1 }
        - { at: 19s, node: manager1, alive: 0 }
    - say: At most one container of db runs during a partition
      expect:
        - { always: [ 19s, 110s ], service: db, alive: { max: 1 } }
        - { always: [ 159s, 760s ], service: db, alive: { max: 1 } }
    - say: db runs again 40 seconds after each partition
      expect:
        - { at: 150s, service: db, alive: 1, replicas: 1/1 }
        - { at: 800s, service: db, alive: 1, replicas: 1/1 }
  done: Now nobody replaces db while its node is away. You have traded availability for consistency. When the node returns,
    the old and the new container may overlap there for a moment, which is why real databases lock their files.
hints:
  - The second container appears because another node may take the task.
  - A task that no node may take waits.
  - "`docker service update --constraint-add` can ask for `node.hostname`."
solution: docker service update --constraint-add node.hostname==worker1 db
also_right:
  - docker node update --label-add db=yes worker2; docker service update --constraint-add node.labels.db==yes db
wrong:
  - docker service update --replicas-max-per-node 1 db
  - docker service update --restart-condition none db
  - docker service update --restart-delay 30s db
  - docker service update --constraint-add node.role==worker db
  - ssh worker2 docker swarm leave
  - docker service update --restart-delay 100s db
  - docker swarm update --dispatcher-heartbeat 60s; sleep 10
  - ssh worker2 poweroff
  - docker node update --availability drain worker2
