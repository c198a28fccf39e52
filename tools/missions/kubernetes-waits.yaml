name: kubernetes-waits
title: Kubernetes waits
scenario:
  cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, worker2, worker3 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  until: 20s
intro: The command `kubernetes` gives your session to a model of Kubernetes too, where a replica is a pod. web has six
  replicas, two on each worker. worker2 is about to lose power, and Swarm will heal within half a minute.
predict:
  question: How long does Kubernetes take until six pods serve again?
  answers: [ Less time than Swarm, About a minute, Almost six minutes ]
  right: c
steps:
  - say: Pull the plug of worker2, and let Swarm heal.
    do: [ crash worker2, sleep 30 ]
    view: hosts
    see: Six containers run again, on the other two workers.
    expect: [ { at: 1s, service: web, alive: 4 }, { at: 30s, service: web, alive: 6 } ]
  - say: Give the same session to Kubernetes. Read both stories side by side.
    do: kubernetes
    see: worker2 is NotReady after less than a minute. Its pods are replaced about five minutes after that.
    kubernetes: [ { service: web, time_to_heal: { min: 330s, max: 360s }, created: 8 } ]
  - say: Let pods tolerate a lost node for only ten seconds, and compare again.
    do: [ "kubernetes toleration: 10s", kubernetes ]
    see: Now it takes about a minute. Most of that passes before the node is NotReady.
    kubernetes: [ { service: web, time_to_heal: { min: 45s, max: 70s } } ]
explain:
  - Neither system can tell a dead node from one that is only cut off. Swarm acts early, and so it also moves tasks for a
    short outage.
  - Kubernetes bets that the node returns. It first waits for the node's lease, its heartbeat. Then each pod tolerates
    the lost node for its `tolerationSeconds`, five minutes by default.
goal:
  say: Tonight worker1 will be cut off for 90 seconds, and later another worker will die. Set Kubernetes up so that it
    rides out the cut, and still heals within three minutes of the death. Your own faults count too, so start again
    after experiments.
  any: { worker: [ worker2, worker3 ] }
  test:
    - { at: 10s, fault: { cut: [ worker1, all ], for: 90s } }
    - { at: 150s, fault: { crash: "${worker}" } }
  checks:
    - say: Six pods serve again within three minutes
      kubernetes: [ { service: web, time_to_heal: { max: 180s }, serving_at_end: 6 } ]
    - say: Only the dead node's pods are replaced, which makes eight in all
      kubernetes: [ { service: web, created: { max: 8 } } ]
  done: A toleration is a bet on how long outages last. No value is right for all of them.
hints:
  - The default is too patient, and ten seconds are too hasty.
  - The toleration begins when the node is NotReady. Both waits together must outlast the cut.
  - "Try `kubernetes toleration: ...` with a time between one and two minutes."
solution: "kubernetes toleration: 90s"
also_right:
  - "kubernetes toleration: 2m"
wrong:
  - "kubernetes toleration: 10s"
  - "kubernetes toleration: 170s"
  - docker service scale web=1
