name: a-lone-container
title: A container is not a service
scenario:
  cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, { name: worker2, availability: drain } ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, on: worker1, docker: "run -d --name blog --restart always --publish 8081:80 nginx" }
    - { at: 0s, docker: "service create --name shop --publish 8080:80 nginx" }
    - { at: 5s, docker: "node update --availability active worker2" }
  until: 15s
intro: Two containers run on worker1. blog was started with `docker run --restart always`, and the other belongs to the
  service shop. worker1 is about to lose power.
predict:
  question: Which of the two runs again on worker2?
  answers: [ Both, "Only blog, because it always restarts", Only that of shop ]
  right: c
steps:
  - say: Ask the engine of worker1 what it runs, and the manager what it knows.
    do: [ "ssh worker1 docker ps --format '{{.Names}}'", docker service ls ]
    view: hosts
    select: worker1
    see: The engine has two containers. The manager knows nothing of blog.
    prints: blog
  - say: Pull the plug of worker1, and look at worker2 half a minute later.
    do: [ crash worker1, sleep 30, "ssh worker2 docker ps --format '{{.Names}}'" ]
    select: worker2
    see: The manager has replaced the container of shop. Nobody has replaced blog.
    prints: shop.1
    expect: [ { at: 30s, node: worker2, alive: 1 } ]
  - say: Switch worker1 on again.
    do: [ restart worker1, sleep 10, "curl worker1:8081" ]
    select: worker1
    see: blog is back, on the same host.
    prints: Hello from blog on worker1
explain:
  - A restart policy is a note for one engine. While that engine is away, nobody else knows that the container should run.
  - A service is a record on the managers. They compare it with what runs, and start what is missing on any node.
goal:
  say: One of the workers will lose power for good. Make blog a service of that name with the image nginx, so that it
    answers on port 8081 again half a minute later.
  scenario:
    cluster: { managers: [ { name: manager1, availability: drain } ], workers: [ worker1, worker2 ] }
    timeline:
      - { at: 0s, on: worker1, docker: "run -d --name blog --restart always --publish 8081:80 nginx" }
  any: { worker: [ worker1, worker2 ] }
  test:
    - { at: 10s, fault: { crash: "${worker}" } }
    - { at: 40s, traffic: { name: readers, to: "blog:8081", through: manager1, rate: 5/s, for: 2s } }
  checks:
    - say: The service blog runs
      expect: [ { at: 9s, service: blog, alive: { min: 1 } } ]
    - say: It answers on port 8081 after the loss
      expect: [ { at: 45s, traffic: readers, failed: 0 } ]
hints:
  - Only a service is replaced on another node.
  - The container is in the way, because it has port 8081 of worker1. `ssh worker1 docker rm -f blog` removes it.
  - "`docker service create` takes `--name` and `--publish`, as `docker run` does."
solution: |
  ssh worker1 docker rm -f blog
  docker service create --name blog --publish 8081:80 nginx
also_right:
  - |
    ssh worker1 docker stop blog
    docker service create --name blog --mode global --publish published=8081,target=80 nginx
wrong:
  - ssh worker2 docker run -d --name blog --restart always --publish 8081:80 nginx
  - docker service create --name blog --publish 8081:80 --constraint node.hostname==worker1 nginx
  - ssh worker1 docker rm -f blog; docker service create --name blog --publish 8081:8081 nginx
  - ssh worker1 docker rm -f blog; docker service create --name blog --publish 8081:80 httpd
  - ssh worker1 docker rm -f blog; docker service create --name blog --replicas 2 --restart-condition none -p 8081:80 nginx
