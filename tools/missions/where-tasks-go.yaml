name: where-tasks-go
title: Where does a task go?
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 6 --constraint node.hostname!=worker2 nginx" }
  until: 10s
intro: manager1 and worker1 run three tasks of web each. worker2 runs nothing.
predict:
  question: You create the service api with three replicas. Where do they go?
  answers: [ All three to worker2, "Two to worker2, and one elsewhere", One to each node ]
  right: c
steps:
  - say: Create api.
    do: [ docker service create --name api --replicas 3 nginx, docker service ps api ]
    view: placement
    select: api.1
    see: The first task went to worker2. No node had a task of api, and worker2 had the fewest in total.
    wait: 8s
    expect:
      - { at: 8s, task: api.1, node: worker2 }
      - { at: 8s, node: worker2, running: 1 }
      - { at: 8s, node: worker1, running: 4 }
  - say: Ask why the third task went where it is.
    do: why api.3
    select: api.3
    see: worker2 was still the emptiest node, but it already had a task of api.
explain:
  - The scheduler counts tasks. A new one goes to the node with the fewest tasks of its own service, so that one failure
    hits as few replicas as possible. The total only breaks ties.
  - It does not measure how busy or full a node is. It knows only what services have reserved.
goal:
  say: Each container of the image `cache` uses 3 GB of memory. worker1 has 2 GB, and the other nodes have 4 GB. Create the
    service cache with two replicas. A colleague will scale it to three, and no container may run out of memory.
  scenario:
    cluster:
      managers: [ { name: manager1, memory: 4g } ]
      workers: [ { name: worker1, memory: 2g }, { name: worker2, memory: 4g } ]
    images:
      nginx: { server: { ports: [ 80 ] } }
      cache: { memory: 3g }
    timeline: []
    until: 1s
  test:
    - { at: 15s, docker: "service scale --detach cache=3" }
  free: [ ports ]
  checks:
    - say: Two containers of cache keep running
      expect: [ { always: [ 10s, 50s ], service: cache, alive: 2 } ]
    - say: The third task waits instead of running out of memory
      expect: [ { always: [ 17s, 50s ], service: cache, pending: 1 } ]
hints:
  - The scheduler does not know what the program needs unless you tell it.
  - A limit only kills a container that uses too much. Look for another word in `docker service create --help`.
  - With `--reserve-memory`, a node takes a task only if that much is not reserved yet.
solution: docker service create --name cache --replicas 2 --reserve-memory 3g cache
also_right:
  - docker service create --name cache --replicas 2 --reserve-memory 3500m --limit-memory 4g cache
wrong:
  - docker service create --detach --name cache --replicas 2 --limit-memory 3g cache
  - docker service create --name cache --replicas 2 --constraint node.hostname!=worker1 cache
  - docker service create --name cache --replicas 2 --reserve-memory 3g nginx
