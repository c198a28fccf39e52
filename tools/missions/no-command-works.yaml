name: no-command-works
title: "Broken: no command works"
scenario:
  cluster:
    managers: [ manager1, manager2, manager3 ]
    workers: [ worker1, worker2 ]
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 4 --publish 8080:80 --constraint node.role==worker nginx" }
    - { at: 10s, fault: { lose_disk: [ manager2, manager3 ] } }
    - { at: 20s, fault: { restart: [ manager2, manager3 ] } }
  until: 50s
hide_past: true
intro: After a night of trouble in the data centre, all five machines are on. But the morning's deployment has failed, and so
  does every `docker service` command on manager1.
predict:
  question: web was running on the two workers. What do its users notice?
  answers: [ Every request fails, Nothing so far, Every second request fails ]
  right: b
steps:
  - say: See the error for yourself.
    do: docker service ls
    view: hosts
    see: manager1 cannot answer.
    prints: The swarm does not have a leader
  - say: Now do what users do.
    do: for i in 1 2 3 4; do curl worker1:8080; done
    see: All four replicas answer.
    prints: [ web.1, web.2, web.3, web.4 ]
explain:
  - Containers and load balancers go on without managers. You have time to think, until the next thing breaks.
  - Do not hurry to take a manager out of its swarm. That deletes its copy of the Raft log, which may be the last one.
goal:
  say: Find out what has happened, and get back a swarm of five nodes that survives the loss of a manager. Keep the service
    web, and keep it answering.
  any: { manager: [ manager1, manager2, manager3 ] }
  test:
    - { at: start, traffic: { name: users, to: "web:8080", through: worker1, rate: 1/s, for: 60s } }
    - { at: 60s, fault: { crash: "${manager}" } }
    - { at: 120s, docker: "service scale --detach web=6" }
  checks:
    - say: Five nodes are Ready, and web has four replicas
      expect: [ { at: 59s, cluster: { ready: 5 } }, { at: 59s, service: web, alive: 4 }, { at: 58s, run: docker node ls } ]
    - say: web answers all the time
      expect: [ { over: [ start, 60s ], traffic: users, failed: 0 } ]
    - say: After the loss of a manager, web can be scaled to six
      expect: [ { at: 160s, service: web, alive: 6 } ]
  done: manager2 and manager3 had lost their disks, so no majority could ever return. `--force-new-cluster` kept the log of
    manager1 and made it the only manager. It is the last resort. If the others can come back with their data, bring them
    back instead.
hints:
  - Ask each manager about itself, with `docker info | grep Swarm`.
  - Two managers have forgotten the swarm, and joining needs a leader. See `docker swarm init --help` on the one that
    remembers.
  - After `docker swarm init --force-new-cluster` on manager1, let the other two join with the token for managers.
solution: |
  docker swarm init --force-new-cluster
  TOKEN=$(docker swarm join-token -q manager)
  for host in manager2 manager3; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
also_right:
  - |
    docker swarm init --force-new-cluster
    TOKEN=$(docker swarm join-token -q worker)
    for host in manager2 manager3; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker node promote $(docker node ls --format '{{.ID}} {{.Hostname}} {{.Status}}' | grep 'manager[23] Ready' | cut -d ' ' -f 1)
wrong:
  - docker swarm init --force-new-cluster
  - docker swarm leave --force; docker swarm init
  - |
    docker swarm init --force-new-cluster
    TOKEN=$(docker swarm join-token -q worker)
    for host in manager2 manager3; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
