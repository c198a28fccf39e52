name: a-bad-release
title: A bad release
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images:
    web: { server: { ports: [ 80 ] } }
    "web:2": { exit: { code: 1, after: 1s }, server: { ports: [ 80 ] } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 web:1" }
  until: 10s
intro: web runs four replicas of web:1, with the default settings. The new image web:2 crashes a second after its start.
predict:
  question: You update web to web:2. What do you find half a minute later?
  answers: [ All four replicas are broken, All four run web:1 again, "Some are broken, and the others run web:1" ]
  right: c
steps:
  - say: Start the update, and come back later.
    do: [ docker service update --detach --image web:2 web, sleep 30, docker service inspect --pretty web | grep State ]
    view: loop
    select: web
    see: The update is paused. The slots that it had reached crash again and again, and the others were spared.
    prints: paused
    expect:
      - { always: [ 10s, 30s ], service: web, update: paused, running: { min: 2 } }
      - { sometimes: [ 20s, 30s ], service: web, running: 2 }
  - say: Go back to the version before.
    do: [ docker service rollback web, docker service ls ]
    wait: 20s
    see: Four replicas of web:1 run again.
    prints: [ "web:1", 4/4 ]
explain:
  - Swarm watches each new task for a while, five seconds by default. If it fails in that time, the update takes its failure
    action, which is to pause. That limits the damage, but repairs nothing.
  - A service remembers one earlier version of its settings. A rollback is an update to that version.
goal:
  say: Tonight a pipeline will deploy web:2, which crashes 25 seconds after its start. Set web up so that it returns to web:1
    without you, and so that a good release still goes through.
  scenario:
    images:
      web: { server: { ports: [ 80 ] } }
      "web:2": { exit: { code: 1, after: 25s }, server: { ports: [ 80 ] } }
  test:
    - { at: 10s, docker: "service update --detach --image web:2 web" }
    - { at: 100s, docker: "service update --detach --image web:3 web" }
  checks:
    - say: web is back at four replicas of web:1 within 90 seconds
      expect:
        - { sometimes: [ 11s, 99s ], service: web, update: rollback_started }
        - { at: 99s, service: web, replicas: 4/4 }
        - { at: 99s, run: "docker service ls --format '{{.Image}}'", prints: "web:1" }
    - say: The good release web:3 reaches all four replicas
      expect:
        - { at: 220s, service: web, replicas: 4/4 }
        - at: 220s
          run: docker service ps web --filter desired-state=running --format '{{.Image}}'
          prints: "web:3"
          lacks: [ "web:1", "web:2" ]
hints:
  - Pausing is only one of the failure actions. See `docker service update --help`.
  - A crash counts only while the update still watches the task.
  - The flags are `--update-failure-action` and `--update-monitor`.
solution: docker service update --update-failure-action rollback --update-monitor 30s web
also_right:
  - docker service update --update-failure-action rollback --update-monitor 40s --update-order start-first web
wrong:
  - docker service update --update-failure-action rollback web
  - docker service update --update-monitor 30s web
  - docker service update --update-failure-action continue --update-monitor 30s web
