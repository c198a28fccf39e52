name: desired-state
title: Desired and actual state
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name hello alpine ping docker.com" }
  until: 10s
intro: The service hello has one replica. The swarm runs it as a task, hello.1, and the task has a container.
predict:
  question: You run `docker service scale hello=5`. What happens to the task that is already running?
  answers:
    - It keeps running, and four more start
    - It is replaced, together with four new ones
    - It stops until all five can start together
  right: a
steps:
  - say: Ask for five replicas. With `--detach`, the command does not wait for them.
    do: docker service scale --detach hello=5
    view: loop
    select: hello
    pause_at: decision
    see: The orchestrator is the loop that counts tasks. It finds five desired, but one recorded. A millisecond later it has
      recorded four more.
    expect: [ { at: 0.2s, service: hello, tasks: 5, alive: 1 } ]
  - say: Let the nodes start their containers, and then kill one. `fault` is a command of this lab, not of Docker.
    do: [ sleep 5, "fault kill_task: hello.3" ]
    select: hello
    pause_at: decision
    see: The node has reported the end of its container. The same loop now finds five desired, but four usable.
    expect: [ { at: 4s, service: hello, tasks: 5, alive: 5 }, { at: 6s, service: hello, tasks: 6, alive: 4 } ]
  - say: Wait for the replacement, then list the tasks.
    do: [ sleep 8, docker service ps hello ]
    see: The desired, the recorded and the actual state all have five, so there is nothing to do. Nothing has touched hello.1, which is the oldest.
    prints: Failed
    expect: [ { always: [ 0s, 8s ], task: hello.1, state: Running }, { at: 8s, service: hello, tasks: 6, alive: 5 } ]
explain:
  - "A service is a desired state: five of these. The orchestrator compares it with the tasks in the managers' record, and
    creates those that are missing. Whatever already matches is left alone."
  - It never looks at a container. The scheduler gives each new task a node, that node's agent starts the container, and the
    dispatcher records what the agent reports.
  - Comparing and correcting, again and again, is called reconciliation. With the default restart policy, it does not matter
    why a task is missing, so one rule handles both your command and the crash.
goal:
  say: Stop all containers of batch for good, but keep the service for next month. Give web four replicas, without
    interrupting the two that run.
  scenario:
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 2 nginx" }
      - { at: 0s, docker: "service create --name batch --replicas 3 alpine ping docker.com" }
  checks:
    - say: batch exists, and runs nothing
      expect:
        - { always: [ 15s, 30s ], service: batch, replicas: 0/0, alive: 0 }
        - { at: 30s, run: docker service inspect batch --pretty, prints: ping docker.com }
    - say: web has four replicas
      expect: [ { at: 30s, service: web, replicas: 4/4 } ]
    - say: web.1 and web.2 are never interrupted
      expect:
        - { always: [ start, 30s ], task: web.1, state: Running }
        - { always: [ start, 30s ], task: web.2, state: Running }
hints:
  - A container that you stop is replaced. Change the desired state instead.
  - Zero is a valid number of replicas.
solution: docker service scale web=4 batch=0
also_right:
  - docker service update --replicas 0 batch; docker service update --replicas 4 web
wrong:
  - docker service rm batch; docker service scale web=4
  - docker service rm batch; docker service create --name batch --replicas 0 alpine; docker service scale web=4
  - docker service scale batch=0; docker service rm web; docker service create --name web --replicas 4 nginx
  - |
    docker service scale web=4
    for host in manager1 worker1 worker2; do ssh $host 'docker kill $(docker ps -q --filter name=batch)'; done
