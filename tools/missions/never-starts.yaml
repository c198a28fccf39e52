name: never-starts
title: "Broken: it never starts"
scenario:
  cluster:
    managers: [ manager1 ]
    workers:
      - { name: worker1, labels: { disk: hdd } }
      - { name: worker2, labels: { disk: sdd }, availability: pause }
      - { name: worker3, labels: { disk: hdd } }
  images: { nginx: { server: { ports: [ 80 ] } }, redis: { server: { ports: [ 6379 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --replicas 3 nginx" }
    - { at: 0s, docker: "service create --detach --name db --constraint node.labels.disk==ssd redis" }
  until: 20s
hide_past: true
intro: A colleague has fitted a fast disk into worker2, created the service db for it, and gone home. `docker service ls` has
  shown 0/1 ever since.
predict:
  question: Suppose that db has never had a container. Which command can say why?
  answers: [ "`docker service ps db`", "`docker service logs db`", "`docker ps --all`" ]
  right: a
steps:
  - say: Try the logs, and the containers of worker2.
    do: [ docker service logs db, ssh worker2 docker ps --all ]
    view: hosts
    see: Without a container, neither can say why.
    lacks: [ no suitable node, constraint ]
  - say: Ask for the task. `--no-trunc` prints its error in full.
    do: docker service ps --no-trunc db
    see: The task exists, and the scheduler has left a note in it.
    prints: no suitable node
explain:
  - A task exists before its container, and records why it does not get further. So begin with `docker service ps`.
  - Each node is counted under the first reason that rejects it. When you have removed one reason, another may appear.
goal:
  say: Get db running on worker2. It must still insist on a fast disk, and the other nodes have none.
  checks:
    - say: db runs on worker2
      expect: [ { at: 15s, task: db.1, state: Running, node: worker2 } ]
    - say: db still asks for the same kind of disk
      expect: [ { at: 15s, run: "docker service inspect --pretty db | grep Constraints | tr -d ' ' | grep -E 'disk==ssd(]|node|engine)'" } ]
    - say: No other node claims to have a fast disk
      expect:
        - at: 15s
          run: docker node inspect --format '{{json .Spec.Labels}}' manager1 worker1 worker3
          lacks: ssd
  done: There were two causes. worker2 was still paused after the work on it, so it took no new tasks. And its label said
    `sdd` instead of `ssd`. Swarm cannot tell a typing error from a node that does not exist yet.
hints:
  - The error names two reasons. `docker node ls` explains one of them.
  - Compare `docker service inspect --pretty db` with `docker node inspect --pretty worker2`, letter by letter.
  - "`docker node update` has `--availability` and `--label-add`."
solution: docker node update --availability active --label-add disk=ssd worker2
also_right:
  - |
    docker node update --label-rm disk worker2
    docker node update --label-add disk=ssd worker2
    docker node update --availability active worker2
wrong:
  - docker node update --label-add disk=ssd worker2
  - docker node update --label-add disk=ssd worker1
  - |
    docker node update --availability active worker2
    docker service update --constraint-rm node.labels.disk==ssd --constraint-add node.hostname==worker2 db
  - docker node update --availability active worker2
