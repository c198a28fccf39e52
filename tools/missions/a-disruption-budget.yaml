name: a-disruption-budget
title: A disruption budget
scenario:
  cluster:
    managers: [ { name: manager1, availability: drain } ]
    workers: [ worker1, { name: worker2, availability: drain }, { name: worker3, availability: drain } ]
  images: { shop: { start: 5s, server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name shop --publish 8080:80 shop" }
    - { at: 8s, docker: [ "node update --availability active worker2", "node update --availability active worker3" ] }
  until: 10s
intro: The only replica of shop runs on worker1, and needs five seconds to start. A drain interrupts it, in Swarm and in
  Kubernetes. But Kubernetes has disruption budgets, and you will give it one that keeps one pod available.
predict:
  question: You drain worker1. What does Kubernetes do with that budget?
  answers: [ The drain never ends, "It starts a second pod, and then evicts the first", It evicts the pod after a warning ]
  right: a
steps:
  - say: Drain worker1, and compare without a budget first.
    do: [ docker node update --availability drain worker1, sleep 20, kubernetes ]
    see: Both systems stop the replica before its replacement serves.
    expect: [ { sometimes: [ 0s, 20s ], service: shop, alive: 0 } ]
    kubernetes: [ { service: shop, downtime: { min: 1s }, serving_at_end: 1 }, { node: worker1, containers: 0 } ]
  - say: Add the budget, and compare again.
    do: [ "kubernetes budget: { min_available: 1 }", kubernetes ]
    see: shop has no downtime, because its pod never leaves worker1.
    kubernetes: [ { service: shop, downtime: 0s, created: 1 }, { node: worker1, containers: 1 } ]
explain:
  - In Swarm the managers drain a node, and nothing holds them back. In Kubernetes a client does it. `kubectl drain` asks
    to evict each pod, and asks again for as long as a budget refuses.
  - A budget only says no, and never creates a pod. A replacement comes after an eviction, so there has to be a replica
    to spare.
goal:
  say: Tonight a script will drain up to two workers at once, and you do not know which. Under Kubernetes, shop must
    keep serving and the drains must end. You can pay for two replicas.
  any: { first: [ worker1, worker2 ], second: [ worker2, worker3 ] }
  test:
    - { at: 20s, docker: "node update --availability drain ${first}" }
    - { at: 20s, docker: "node update --availability drain ${second}" }
  checks:
    - say: A pod of shop serves at every moment
      kubernetes: [ { service: shop, downtime: 0s } ]
    - say: The drained workers are empty in the end
      kubernetes: [ { node: "${first}", containers: 0 }, { node: "${second}", containers: 0 } ]
    - say: shop has one or two replicas, all on workers
      kubernetes: [ { service: shop, serving_at_end: { min: 1, max: 2 } }, { node: manager1, containers: 0 } ]
  done: The second eviction waited until the first replacement served. Swarm has no such brake, so drain one node at a time there.
hints:
  - A second replica is not enough if both are evicted at once.
  - A budget lets a drain go on as soon as one pod more is available than it asks for.
  - "You need both `docker service scale` and `kubernetes budget: ...`."
solution: |
  docker service scale shop=2
  kubernetes budget: { min_available: 1 }
also_right:
  - |
    docker service scale shop=2
    kubernetes budget: { max_unavailable: 1 }
wrong:
  - docker service scale shop=2
  - "kubernetes budget: { min_available: 1 }"
  - "kubernetes budget: { max_unavailable: 1 }"
  - "docker service scale shop=2; kubernetes budget: { min_available: 2 }"
  - docker service scale shop=3
  - docker node update --availability active manager1; docker service update --constraint-add node.role==manager shop
