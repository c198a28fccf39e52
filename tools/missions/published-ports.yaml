name: published-ports
title: A published port
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 --constraint node.role==worker nginx" }
  until: 10s
intro: web was created with `--publish 8080:80`, so port 8080 outside leads to port 80 in its containers. Its two tasks run
  on worker1 and worker2.
predict:
  question: You send requests to port 8080 of manager1, which has no task of web. What happens?
  answers: [ They are refused, Both tasks answer in turn, manager1 starts a task of its own ]
  right: b
steps:
  - say: Send a request to manager1.
    do: curl manager1:8080
    view: network
    select: manager1
    see: A task on a worker has answered.
    lacks: "curl: ("
  - say: Send four more.
    do: for i in 1 2 3 4; do curl manager1:8080; done
    see: The two tasks take turns, and manager1 still runs nothing.
    prints: [ web.1, web.2 ]
    expect: [ { at: 1s, node: manager1, alive: 0 } ]
explain:
  - A published port belongs to the swarm, not to a node. Every node accepts requests on it, and its load balancer passes
    them on to a running task. This is the routing mesh.
  - "So clients need no list of tasks: the address of any node will do, as long as that node is up."
goal:
  say: The program of the service blog listens on port 2368. Users cannot reach it. Make it answer on port 80 of every node,
    with its one replica.
  scenario:
    images:
      nginx: { server: { ports: [ 80 ] } }
      blog: { server: { ports: [ 2368 ] } }
    timeline:
      - { at: 0s, docker: "service create --name blog --publish 80:80 blog" }
  test:
    - { at: 10s, traffic: { name: users, to: "blog:80", through: all, rate: 6/s, for: 5s } }
  checks:
    - say: Every node answers on port 80
      expect: [ { over: [ 10s, 15s ], traffic: users, failed: 0 } ]
    - say: blog has one replica
      expect: [ { at: 10s, service: blog, replicas: 1/1 } ]
hints:
  - "`docker service ls` shows where port 80 leads now."
  - "`docker service update` has `--publish-rm` and `--publish-add`. The port outside comes first, as in `8080:80`."
solution: docker service update --publish-rm 80 --publish-add 80:2368 blog
also_right:
  - docker service rm blog; docker service create --name blog --publish published=80,target=2368 blog
wrong:
  - docker service update --image nginx blog
  - docker service update --publish-rm 80 --publish-add mode=host,published=80,target=2368 blog
  - docker service update --publish-rm 80 --publish-add 2368:80 blog
  - docker service update --publish-add 2368:2368 blog
