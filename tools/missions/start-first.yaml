name: start-first
title: The new task starts first
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { shop: { server: { ports: [ 80 ], listens_after: 5s } } }
  timeline:
    - { at: 0s, docker: "service create --name shop --publish 8080:80 shop:1" }
  until: 10s
intro: shop has one replica, and its program needs five seconds to boot. With `--update-order start-first`, an update starts
  the new task before it stops the old one.
predict:
  question: You update shop with this flag. Do its users notice?
  answers: [ "No", "Yes, for a few seconds", "Yes, until you restart it" ]
  right: b
steps:
  - say: Let users send requests, and start the update.
    do:
      - "traffic to: shop:8080, through: manager1, rate: 20/s, for: 15s"
      - docker service update --detach --update-order start-first --image shop:2 shop
      - sleep 3
      - curl manager1:8080
    view: loop
    select: shop
    see: The new task is Running and the old one has gone, but requests are refused.
    prints: "curl: (7)"
    expect: [ { at: 3s, task: shop.1, state: Running } ]
  - say: Try again a little later.
    do: [ sleep 4, curl manager1:8080 ]
    wait: 12s
    see: Now the program has booted.
    prints: shop.1
    lacks: "curl: ("
explain:
  - Swarm counts a task as running as soon as its process has started. It then sends it requests and stops the old task,
    although the new program does not listen yet.
  - Swarm cannot look into a program. It waits for one only if the service says how to tell that it is ready.
goal:
  say: Prepare shop so that its next update loses no request, with one replica. The test starts that update. What you do to
    prepare it may cost requests.
  test:
    - { at: 15s, traffic: { name: users, to: "shop:8080", through: all, rate: 10/s, for: 50s } }
    - { at: 16s, docker: "service update --detach --force --image shop:2 shop" }
  checks:
    - say: shop has one replica
      expect: [ { at: 15s, service: shop, replicas: 1/1 } ]
    - say: The update is complete within 50 seconds
      expect: [ { at: 16.5s, service: shop, update: updating }, { by: 66s, service: shop, update: completed } ]
    - say: No request is lost during the update
      expect: [ { over: [ 15s, 65s ], traffic: users, failed: 0 } ]
hints:
  - The order alone was not enough, but you still need it.
  - A task with a health check counts as running only when the check has passed.
  - 'Try `--health-cmd "curl -f localhost"`, with `--health-interval` and `--health-start-period`.'
solution: >-
  docker service update --update-order start-first
  --health-cmd "curl -f localhost" --health-interval 2s --health-start-period 10s shop
also_right:
  - docker service update --update-order start-first --health-cmd "wget -q --spider http://localhost:80/" --health-interval 3s --health-retries 5 shop
wrong:
  - docker service update --update-order start-first shop
  - docker service update --health-cmd "curl -f localhost" --health-interval 2s --health-start-period 10s shop
  - docker service update --update-order start-first --image shop:2 shop
  - docker service update --update-order start-first --health-cmd true --health-interval 1s --health-retries 30 shop
