name: a-node-dies
title: A node dies
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 6 --publish 8080:80 nginx" }
  until: 20s
intro: web has six replicas, two on each node. worker2 is about to lose power.
predict:
  question: How long does it take until six containers run again?
  answers: [ Until worker2 is back, About 5 seconds, About 20 seconds ]
  right: c
steps:
  - say: Let users send requests, and pull the plug of worker2.
    do: [ "traffic to: web:8080, through: manager1, rate: 30/s, for: 30s", crash worker2, sleep 3, docker service ls ]
    view: loop
    select: web
    see: Two containers are gone, but the record still has six, and so does `docker service ls`.
    prints: 6/6
    expect: [ { at: 3s, service: web, running: 6, alive: 4 } ]
  - say: Watch the timers run out.
    do: [ sleep 20, docker service ps web ]
    see: The manager gave up on worker2, and the replacements started five seconds later.
    expect:
      - { between: [ 11s, 20s ], service: web, alive: 6 }
      - { at: 20s, node: worker2, status: Down }
  - say: Switch worker2 on again.
    do: restart worker2
    view: hosts
    select: worker2
    wait: 20s
    see: It is Ready, and stays empty.
    expect: [ { at: 20s, node: worker2, status: Ready, alive: 0 } ]
explain:
  - Nothing reports the end of these tasks, because the agent died with its host. The manager only misses heartbeats,
    which come every five seconds. After three, the node is Down, and the restart delay begins.
  - Users suffer for a shorter time. The nodes also watch each other through gossip, and stop sending requests to
    worker2 after a few seconds.
goal:
  say: Survive the night. One of the workers will lose power, and you do not know which. At least two containers of web
    must run at every moment, and you can pay for three replicas.
  scenario:
    cluster:
      managers: [ { name: manager1, availability: drain } ]
      workers: [ worker1, { name: worker2, availability: drain }, { name: worker3, availability: drain } ]
    timeline:
      - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 nginx" }
      - { at: 5s, docker: [ "node update --availability active worker2", "node update --availability active worker3" ] }
  any: { worker: [ worker1, worker2, worker3 ] }
  test:
    - { at: 20s, fault: { crash: "${worker}" } }
  checks:
    - say: web has three replicas, all on workers
      expect:
        - { at: 19s, service: web, replicas: 3/3 }
        - { at: 19s, node: manager1, running: 0 }
    - say: At least two containers run at every moment
      expect: [ { always: [ start, 50s ], service: web, alive: { min: 2 } } ]
    - say: Three run again after half a minute
      expect: [ { at: 50s, service: web, alive: 3 } ]
hints:
  - Look at where the three replicas are.
  - Swarm does not move tasks, but it places every new one afresh.
  - "`docker service update --force` replaces all tasks, one after the other."
solution: docker service update --force web
also_right:
  - docker service scale web=5; docker service scale web=3
wrong:
  - docker service update --replicas-max-per-node 1 --force web
  - docker service scale web=9
  - docker service scale web=0; sleep 5; docker service scale web=3
  - docker node update --availability drain worker1
  - docker service rm web; docker service create --name web --replicas 3 nginx
