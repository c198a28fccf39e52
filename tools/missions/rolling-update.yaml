name: rolling-update
title: A new version
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { web: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 web:1" }
  until: 10s
intro: web runs three replicas of the image web:1, and is about to get web:2. Its update settings are the defaults.
predict:
  question: At the worst moment of the update, how many tasks answer requests?
  answers: [ Three, Two, None ]
  right: b
steps:
  - say: Start the update, and send some requests.
    do: [ docker service update --detach --image web:2 web, sleep 1, "for i in 1 2 3 4; do curl manager1:8080; done" ]
    view: loop
    select: web
    see: One task is being replaced. The other two answer, with the old version.
    prints: [ web.2, web.3, "(web:1)" ]
    lacks: [ web.1, "(web:2)" ]
    expect: [ { at: 2s, service: web, running: 2 } ]
  - say: Let it finish.
    do: [ sleep 15, docker service ps web ]
    see: Each slot has an old task and a new one. They were replaced one after the other.
    expect: [ { always: [ 0s, 15s ], service: web, running: { min: 2 } }, { at: 15s, service: web, update: completed } ]
explain:
  - "An update goes slot by slot: the old task stops, the new one starts, and then the next slot follows. With one replica,
    the same update is an outage."
  - Swarm watches every new task for five seconds, while the update goes on. If one fails in that time, even the first, the
    update pauses and waits for you.
goal:
  say: web has twelve replicas now, and its updates take too long. Change its settings so that the next update is complete
    within 25 seconds, while at least nine tasks keep running. The test starts that update.
  scenario:
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 12 --publish 8080:80 --update-delay 10s web:1" }
  test:
    - { at: 10s, docker: "service update --detach --force --image web:2 web" }
  checks:
    - say: web has twelve replicas
      expect: [ { at: 9s, service: web, replicas: 12/12 } ]
    - say: The update is complete within 25 seconds
      expect: [ { at: 11s, service: web, update: updating }, { by: 35s, service: web, update: completed } ]
    - say: At least nine tasks run at every moment
      expect: [ { always: [ start, 35s ], service: web, running: { min: 9 } } ]
hints:
  - "`docker service inspect --pretty web` shows its `UpdateConfig`."
  - How many slots may be replaced at the same time? And what happens between two groups?
  - The flags are `--update-parallelism` and `--update-delay`.
solution: docker service update --update-parallelism 3 --update-delay 0s web
also_right:
  - docker service update --update-order start-first --update-parallelism 6 --update-delay 1s web
wrong:
  - docker service rm web; docker service create --name web --replicas 12 --publish 8080:80 --update-parallelism 3 web:1
  - docker service rm web; docker service create --name web --replicas 12 --update-parallelism 3 web:1
  - docker service update --update-parallelism 0 web
  - docker service update --update-parallelism 3 web
  - docker service update --image web:2 web
