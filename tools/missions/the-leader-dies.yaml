name: the-leader-dies
title: The leader dies
scenario:
  cluster:
    managers:
      - { name: manager1, availability: drain }
      - { name: manager2, availability: drain }
      - { name: manager3, availability: drain }
    workers: [ worker1, worker2 ]
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 nginx" }
  until: 10s
intro: Of several managers, one is the leader, and only it makes decisions. Here that is manager1, which is about to lose
  power. web runs on the two workers.
predict:
  question: What still works in the next few seconds?
  answers:
    - Requests of users, but no changes to services
    - Changes to services, but no requests
    - "Nothing: the swarm needs its leader"
  right: a
steps:
  - say: Move to manager2, pull the plug of the leader, and send a request.
    do: [ ssh manager2, crash manager1, sleep 2, curl worker1:8080 ]
    view: raft
    see: web answers. The other managers hear nothing from their leader, and their election timers run.
    prints: Hello from web
    expect: [ { at: 2s, cluster: { leader: none } } ]
  - say: Try to change the service.
    do: docker service scale --detach web=3
    wait: 30s
    see: The command got nowhere without a leader. The first manager whose timer ran out asked for votes.
    expect:
      - { always: [ 0s, 6s ], service: web, tasks: 2 }
      - { between: [ 6s, 30s ], cluster: { leader: [ manager2, manager3 ] } }
  - say: See who leads now.
    do: docker node ls
    see: Two of three votes were enough.
    prints: [ Leader, Unreachable ]
explain:
  - Tasks keep running, and the routing mesh needs no manager. Changes need a leader, and the others elect one only after
    ten to twenty seconds without a heartbeat from the old one.
  - The new leader has every change that the old one committed, because a change is committed only when a majority of the
    managers has it in its Raft log.
goal:
  say: This swarm has one manager. One of its four hosts will lose power, and you do not know which. Make sure that you can
    still scale web a minute later.
  scenario:
    cluster: { managers: [ node1 ], workers: [ node2, node3, node4 ] }
  any: { host: [ node1, node2, node3, node4 ] }
  test:
    - { at: 10s, fault: { crash: "${host}" } }
    - { at: 70s, docker: "service scale --detach web=5" }
  checks:
    - say: All four nodes are Ready, and web has two replicas
      expect: [ { at: 9s, cluster: { ready: 4 } }, { at: 9s, service: web, replicas: 2/2 } ]
    - say: After the failure, web can be scaled to five
      expect: [ { at: 110s, service: web, alive: 5 } ]
hints:
  - The managers that are left must be more than half of all managers.
  - One of two is not more than half.
solution: docker node promote node2 node3
also_right:
  - docker node promote node2 node3 node4
wrong:
  - docker node promote node2
  - docker service scale web=5
  - docker node update --label-add role=manager node2; docker node update --label-add role=manager node3
