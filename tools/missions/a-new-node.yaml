name: a-new-node
title: A new node
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, { name: worker2, swarm: false } ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 6 nginx" }
  until: 10s
intro: Two nodes run three tasks of web each. The machine worker2 is about to join them.
predict:
  question: How many tasks of web does worker2 run a minute after it has joined?
  answers: [ None, One, Two ]
  right: a
steps:
  - say: Before it joins, create a second service, in global mode. It has no number of replicas.
    do: [ docker service create --name probe --mode global nginx, docker service ls ]
    view: hosts
    see: probe has one task on each node.
    prints: 2/2
  - say: Let worker2 join, and wait a minute.
    do:
      - TOKEN=$(docker swarm join-token -q worker)
      - ssh worker2 docker swarm join --token $TOKEN manager1:2377
      - sleep 60
      - docker node ps worker2
    select: worker2
    see: worker2 got a task of probe at once, and none of web.
    prints: probe.
    lacks: web.
explain:
  - Six replicas of web are desired and six run, so there is nothing to repair. Swarm never moves a task that runs.
  - The desired state of a global service is one task on every node that its constraints allow. A new node is a difference between the
    desired and the actual state, so it gets one.
goal:
  say: The service logs collects the logs of its own node. Make it run exactly once on every worker, also on those that
    join later, and never on a manager.
  scenario:
    cluster: { managers: [ manager1 ], workers: [ worker1, worker2, { name: worker3, swarm: false } ] }
    timeline:
      - { at: 0s, docker: "service create --name logs --replicas 2 fluentd" }
  test:
    - { at: 15s, on: worker3, docker: "swarm join --token worker-token manager1:2377" }
    - { at: 31s, docker: "node promote worker2" }
  checks:
    - say: logs runs once on each worker, and no task waits
      expect:
        - { at: 14s, service: logs, running: 2, pending: 0 }
        - { at: 14s, node: worker1, running: 1 }
        - { at: 14s, node: worker2, running: 1 }
    - say: worker3 gets its own task when it joins
      expect: [ { at: 30s, service: logs, running: 3 }, { at: 30s, node: worker3, running: 1 } ]
    - say: No manager runs one, not even a worker that is promoted
      expect: [ { at: 30s, node: manager1, running: 0, availability: active }, { at: 55s, node: worker2, running: 0 } ]
hints:
  - The mode of a service cannot be changed. Its image is `fluentd`.
  - Remove the service, and create it again. Constraints work in both modes.
solution: |
  docker service rm logs
  docker service create --name logs --mode global --constraint node.role==worker fluentd
also_right:
  - docker service rm logs; docker service create --name logs --mode global --constraint 'node.role!=manager' fluentd
wrong:
  - docker service rm logs; docker service create --name logs --mode global --constraint node.hostname!=manager1 fluentd
  - docker service rm logs; docker service create --name logs --mode global --constraint node.role==worker nginx
  - docker service rm logs; docker service create --name logs --mode global fluentd
  - docker service update --detach --replicas 3 --replicas-max-per-node 1 --constraint-add node.role==worker logs
  - docker node update --availability drain manager1; docker service rm logs; docker service create --name logs --mode global fluentd
