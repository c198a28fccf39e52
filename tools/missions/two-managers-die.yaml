name: two-managers-die
title: Two managers die
scenario:
  cluster:
    managers:
      - { name: manager1, availability: drain }
      - { name: manager2, availability: drain }
      - { name: manager3, availability: drain }
    workers: [ worker1, worker2 ]
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 nginx" }
  until: 10s
intro: Two of three managers are about to lose power. manager1 and the workers stay healthy, and web runs four replicas on the
  workers.
predict:
  question: Some time later, a container of web dies. What happens?
  answers:
    - It is replaced after five seconds
    - Its worker restarts it
    - Nothing, until a second manager is back
  right: c
steps:
  - say: Pull both plugs, wait, and ask manager1.
    do: [ crash manager2, crash manager3, sleep 35, docker node ls ]
    view: raft
    see: manager1 has stepped down. It asks for votes, and gets only its own.
    prints: The swarm does not have a leader
  - say: Kill a container, wait, and send a request.
    do: [ "fault kill_task: web.1", sleep 30, curl worker1:8080 ]
    view: loop
    select: web
    see: The other three still answer, but nothing replaces the fourth.
    prints: Hello from web
    expect: [ { always: [ 1s, 30s ], service: web, alive: 3 } ]
  - say: Switch one manager on again.
    do: restart manager2
    wait: 90s
    see: Two of three are a majority. They have elected a leader, and web is repaired.
    expect: [ { at: 90s, service: web, alive: 4 } ]
explain:
  - "One manager of three must not decide alone: the other two could be alive somewhere else, and decide the opposite.
    Without a majority, the quorum, nothing is committed, so nothing is repaired."
  - Three managers survive the loss of one, and five the loss of two. A fourth adds nothing.
goal:
  say: These five hosts stand in the racks a, b and c, as their names say. One whole rack will lose power. Make sure that the
    swarm still repairs web afterwards.
  scenario:
    cluster:
      managers: [ { name: a1, zone: a }, { name: a2, zone: a }, { name: a3, zone: a } ]
      workers: [ { name: b1, zone: b }, { name: c1, zone: c } ]
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 5 --publish 8080:80 nginx" }
  any: { rack: [ a, b, c ] }
  test:
    - { at: 20s, fault: { crash: "${rack}" } }
  checks:
    - say: All five nodes are Ready, and each runs a replica
      expect:
        - { at: 19s, cluster: { ready: 5 } }
        - { at: 19s, service: web, replicas: 5/5 }
        - { at: 19s, node: a1, running: 1 }
        - { at: 19s, node: b1, running: 1 }
        - { at: 19s, node: c1, running: 1 }
    - say: Five containers run again two minutes after the failure
      expect: [ { at: 140s, service: web, alive: 5 } ]
hints:
  - For each rack, count the managers that are left without it. Are they more than half?
  - More managers do not help as long as one rack has half of them.
  - "`docker node demote` is the opposite of `docker node promote`."
solution: |
  docker node promote b1 c1
  sleep 10
  docker node demote a2 a3
also_right:
  - docker node promote b1; sleep 10; docker node demote a3; sleep 10; docker node promote c1; sleep 10; docker node demote a2
wrong:
  - docker node promote b1 c1
  - docker node promote b1 c1; sleep 10; docker node demote a3
  - docker node promote b1; sleep 10; docker node demote a3
