name: service-names
title: Finding each other
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } }, redis: { server: { ports: [ 6379 ] } } }
  timeline:
    - at: 0s
      docker:
        - network create --driver overlay backend
        - service create --name db --network backend redis
        - service create --name web --network backend nginx
  until: 10s
intro: web and db share the overlay network backend, which spans all nodes. web calls db by its name. Every task has an
  address of its own.
predict:
  question: The only task of db is replaced. What does the name db resolve to afterwards?
  answers: [ The address of the new task, "Nothing, until web restarts", The same address as before ]
  right: c
steps:
  - say: Look up the address of db, and let web call it.
    do:
      - docker service inspect db | grep Addr
      - "traffic to: db:6379, from: web, rate: 10/s, for: 20s"
    view: network
    select: db
    wait: 3s
    see: The name db stands for 10.0.1.2, and the requests are answered.
    prints: 10.0.1.2/
  - say: Replace the task, and look again.
    do: [ docker service update --force db, docker service inspect db | grep Addr ]
    wait: 12s
    see: It is still 10.0.1.2. Requests failed for the three seconds without a task, and now reach the new one.
    prints: 10.0.1.2/
    expect: [ { at: 12s, service: db, tasks: 2, alive: 1 }, { at: 12s, service: web, tasks: 1 } ]
explain:
  - The name of a service resolves to a virtual IP, which belongs to the service. Tasks come and go behind it, so a caller
    needs to do nothing.
  - The name is known only on the networks of the service. Services that share no network cannot reach each other.
goal:
  say: web cannot reach db. Connect them, but keep db out of reach of the service ads and of the outside world. web must
    still reach ads.
  scenario:
    timeline:
      - at: 0s
        docker:
          - network create --driver overlay frontend
          - service create --name web --network frontend nginx
          - service create --name ads --network frontend nginx
          - service create --name db redis
  test:
    - { at: 10s, traffic: { name: web-to-db, to: "db:6379", from: web, rate: 2/s, for: 5s } }
    - { at: 10s, traffic: { name: web-to-ads, to: "ads:80", from: web, rate: 2/s, for: 5s } }
    - { at: 10s, traffic: { name: ads-to-db, to: "db:6379", from: ads, rate: 2/s, for: 5s } }
  checks:
    - say: web reaches db and ads by name
      expect: [ { at: 25s, traffic: web-to-db, ok: 10 }, { at: 25s, traffic: web-to-ads, ok: 10 } ]
    - say: ads does not reach db
      expect: [ { at: 25s, traffic: ads-to-db, ok: 0 } ]
hints:
  - A service can be on several networks.
  - Create a second overlay network for web and db alone.
  - "`docker network create --driver overlay NAME`, then `docker service update --network-add NAME SERVICE`."
solution: |
  docker network create --driver overlay backend
  docker service update --network-add backend db
  docker service update --network-add backend web
also_right:
  - |
    docker network create --driver overlay --internal private
    docker service rm db
    docker service create --name db --network private redis
    docker service update --network-add private web
wrong:
  - |
    docker network create --driver overlay backend
    docker service update --network-add backend --publish-add mode=host,target=6379 db
    docker service update --network-add backend web
  - docker service update --network-add frontend db
  - docker service update --publish-add 6379:6379 db
  - |
    docker network create --driver overlay backend
    docker service update --network-add backend db
    docker service update --network-rm frontend --network-add backend web
