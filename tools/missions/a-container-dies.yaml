name: a-container-dies
title: A container dies
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
  until: 10s
intro: web has three replicas, with the default settings. The program of web.2 is about to die.
predict:
  question: When does web.2 run again?
  answers: [ At once, After about five seconds, When you start it ]
  right: b
steps:
  - say: Kill the container. `fault` is a command of this lab, not of Docker.
    do: "fault kill_task: web.2"
    view: loop
    select: web
    wait: 2s
    see: The manager knows already, and has recorded a new task. But that task may not start yet.
    expect: [ { at: 2s, service: web, alive: 2, tasks: 4 } ]
  - say: Let the clock run, and list the tasks.
    do: [ sleep 4, docker service ps web ]
    see: Three run again. The list has two tasks called web.2, the new one and the failed one.
    prints: non-zero exit (137)
    expect: [ { between: [ 2.9s, 3.9s ], service: web, alive: 3 } ]
explain:
  - The node reports the exit within a tenth of a second. The orchestrator creates a new task for the same slot at once,
    but lets it start only after the restart delay of five seconds. So a program that keeps crashing does not keep the
    cluster busy.
  - The old container is not restarted. A task is one attempt, and it never runs twice.
goal:
  say: A colleague has set up api, and its containers do not come back when they die. Make any of its three replicas run
    again within three seconds.
  scenario:
    timeline:
      - { at: 0s, docker: "service create --name api --replicas 3 --restart-condition none nginx" }
  any: { task: [ api.1, api.2, api.3 ] }
  test:
    - { at: 20s, fault: { kill_task: "${task}" } }
    - { at: 30s, fault: { kill_task: "${task}" } }
  checks:
    - say: api has three replicas
      expect: [ { at: 19s, service: api, replicas: 3/3 } ]
    - say: Three run again three seconds after one is killed
      expect:
        - { sometimes: [ 20s, 21s ], service: api, alive: 2 }
        - { at: 23s, service: api, alive: 3 }
        - { at: 33s, service: api, alive: 3 }
hints:
  - "`docker service inspect api` shows its `RestartPolicy`."
  - Two settings are in the way. Their flags of `docker service update` begin with `--restart-`.
solution: docker service update --restart-condition any --restart-delay 1s api
also_right:
  - docker service update --restart-condition on-failure --restart-delay 0s api
wrong:
  - docker service update --restart-condition any api
  - docker service scale api=4
  - docker service rm api; docker service create --name api --mode global nginx
  - docker service update --restart-delay 1s api
  - docker service update --restart-condition any --restart-delay 1s --restart-max-attempts 1 api
