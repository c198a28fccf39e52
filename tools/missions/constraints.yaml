name: constraints
title: Only on some nodes
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } }, redis: { server: { ports: [ 6379 ] } } }
  until: 1s
intro: A constraint limits the nodes on which a service may run. It can ask for a node's name, its role, or a label that
  you have given it. No node has a label yet.
predict:
  question: You create db with the constraint `node.labels.disk==ssd`. What happens?
  answers: [ The command is refused, "The service exists, and its task waits", "The task runs on any node, with a warning" ]
  right: b
steps:
  - say: Create db, and look at its task.
    do:
      - docker service create --detach --name db --constraint node.labels.disk==ssd redis
      - sleep 2
      - docker service ps db
    view: placement
    select: db.1
    see: The task is Pending. The constraint rejects every node.
    prints: [ Pending, no suitable node ]
  - say: Give worker2 the label.
    do: docker node update --label-add disk=ssd worker2
    select: db.1
    wait: 3s
    see: The same task now runs on worker2. You did not have to ask again.
    expect: [ { at: 3s, task: db.1, state: Running, node: worker2 }, { at: 3s, service: db, tasks: 1 } ]
explain:
  - A constraint is a part of the desired state. Swarm accepts a wish that it cannot fulfil yet, and tries again whenever
    a node changes.
  - "It also works the other way round: a node that no longer matches loses the task."
goal:
  say: Keep all six replicas of web off the managers, also off future ones. The service monitor has to stay on manager1.
  scenario:
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 6 nginx" }
      - { at: 0s, docker: "service create --name monitor --constraint node.hostname==manager1 nginx" }
    until: 10s
  any: { worker: [ worker1, worker2 ] }
  test:
    - { at: 25s, docker: "node promote ${worker}" }
  checks:
    - say: manager1 runs monitor, and nothing else
      expect:
        - { at: 24s, node: manager1, running: 1 }
        - { at: 24s, task: monitor.1, state: Running, node: manager1 }
    - say: A worker that is promoted loses its tasks
      expect: [ { at: 24s, node: "${worker}", running: { min: 1 } }, { at: 50s, node: "${worker}", running: 0 } ]
    - say: web has six replicas
      expect: [ { at: 50s, service: web, replicas: 6/6 } ]
hints:
  - The name of a node does not say what it will be tomorrow.
  - A constraint can ask for `node.role`, which is `manager` or `worker`.
  - "`docker service update` changes constraints with `--constraint-add`."
solution: docker service update --constraint-add node.role==worker web
also_right:
  - docker service update --constraint-add 'node.role!=manager' web
wrong:
  - docker service update --constraint-add node.hostname!=manager1 web
  - docker node update --availability drain manager1
  - |
    docker node update --label-add web=yes worker1
    docker node update --label-add web=yes worker2
    docker service update --constraint-add node.labels.web==yes web
