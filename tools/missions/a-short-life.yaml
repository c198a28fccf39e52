name: a-short-life
title: A short life counts as success
scenario:
  cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, worker2, worker3 ] }
  images:
    web: { server: { ports: [ 80 ] } }
    "web:2": { exit: { code: 1, after: 3s }, server: { ports: [ 80 ] } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 web:1" }
  until: 10s
intro: web runs six replicas of web:1, without a health check. The new image web:2 crashes three seconds after its start.
  Swarm will notice that, and pause the update.
predict:
  question: What does Kubernetes do with the same update?
  answers: [ It rolls back to web:1, It replaces all six good pods, It stops after the first crash ]
  right: b
steps:
  - say: Start the update, and watch Swarm.
    do:
      - docker service update --detach --image web:2 web
      - sleep 20
      - docker service ps web | grep -c 'web:1.*Running'
    view: loop
    select: web
    see: The update is paused, and four good replicas are left.
    prints: "4"
    expect:
      - { at: 20s, service: web, update: paused }
      - { always: [ 0s, 20s ], service: web, alive: { min: 4 } }
  - say: Give the same session to Kubernetes.
    do: kubernetes
    see: Its update is complete before the first pod has crashed. Then there are times at which no pod serves.
    kubernetes: [ { service: web, time_to_update: { max: 3s }, fewest_serving: 0, created: 12 } ]
  - say: Ask about one of the new pods.
    do: kubernetes why web-7
    see: It is not replaced. Its container is restarted in place, after longer and longer waits.
    prints: CrashLoopBackOff
explain:
  - Swarm watches an update for failures. Kubernetes only counts available pods, and stops an old one for each new one.
    Without a readiness probe, a pod is available as soon as its container runs.
  - Kubernetes never rolls back by itself. What protects you is an update that gets stuck, because its new pods never
    count as available.
goal:
  say: Tonight a pipeline will deploy web:2, which crashes 20 seconds after its start, and later the good web:3. Set
    Kubernetes up so that five of the six pods always serve, and so that web:3 still goes through.
  scenario:
    images:
      web: { server: { ports: [ 80 ] } }
      "web:2": { exit: { code: 1, after: 20s }, server: { ports: [ 80 ] } }
  test:
    - { at: 60s, docker: "service update --detach --image web:2 web" }
    - { at: 180s, docker: "service update --detach --image web:3 web" }
  checks:
    - say: At least five pods serve at every moment
      kubernetes: [ { service: web, fewest_serving: { min: 5 } } ]
    - say: web:3 reaches all six pods within four minutes
      kubernetes: [ { service: web, time_to_update: { max: 240s }, serving_at_end: 6 } ]
  done: The bad update got stuck, and the old pods kept serving. Every good update now pays for that with its waits.
hints:
  - A new pod should have to prove itself before it counts. `help` lists the settings of `kubernetes`.
  - "`min_ready` is how long a pod must be ready before it is available. Kubernetes calls it `minReadySeconds`."
  - "Try `kubernetes min_ready: ...` with a little more than the life of web:2."
solution: "kubernetes min_ready: 30s"
also_right:
  - "kubernetes min_ready: 45s"
wrong:
  - "kubernetes min_ready: 5s"
  - "kubernetes min_ready: 10m"
  - docker service update --update-failure-action rollback --update-monitor 30s web
  - docker service scale web=30
