name: three-ports
title: Three ports
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - { at: 0s, docker: "service create --name web --publish 8080:80 --constraint node.hostname==worker2 nginx" }
    - { at: 1s, script: "ssh worker2 ufw default allow incoming; ssh worker2 ufw enable" }
  until: 10s
intro:
  - Nodes talk on three ports. 2377/tcp leads to the managers. On 7946, TCP and UDP, nodes tell each other where
    containers are. 4789/udp carries the packets of containers.
  - The only replica of web runs on worker2, and answers on port 8080.
predict:
  question: The firewall of worker2 closes 4789/udp. What does `docker node ls` say about worker2 half a minute later?
  answers: [ Ready, Unknown, Down ]
  right: a
steps:
  - say: Send a request to manager1, which passes it on to worker2.
    do: curl manager1:8080
    view: network
    select: manager1
    see: web answers.
    prints: web.1
  - say: Close the port, wait, and list the nodes.
    do:
      - ssh worker2 ufw deny 4789/udp
      - sleep 30
      - docker node ls
    see: All nodes are Ready.
    lacks: [ Down, Unknown ]
    expect: [ { always: [ 0s, 30s ], node: worker2, status: Ready } ]
  - say: Send the request again.
    do: curl --max-time 3 manager1:8080
    see: No answer comes, although every list says that all is well.
    prints: "curl: (28)"
explain:
  - Ready only means that the heartbeats of a node reach a manager, on port 2377. Nothing checks the other two ports.
  - Without 7946 a node does not learn where containers are. Without 4789 it knows, but its packets are lost.
goal:
  say: The firewalls of these three machines let nothing in. Form a swarm in which the service web runs three replicas of
    nginx and answers on port 8080 of every node. Keep the firewalls on, and open only single ports.
  scenario:
    cluster: { start: empty, managers: [ manager1 ], workers: [ worker1, worker2 ] }
    timeline:
      - at: 0s
        script: for host in manager1 worker1 worker2; do ssh $host ufw --force enable; done
    until: 1s
  test:
    - { at: 40s, traffic: { name: users, to: "web:8080", through: all, rate: 7/s, for: 10s } }
  checks:
    - say: Three nodes are Ready, and each runs a replica
      expect:
        - { at: 40s, cluster: { ready: 3 } }
        - { at: 40s, node: manager1, alive: 1 }
        - { at: 40s, node: worker1, alive: 1 }
        - { at: 40s, node: worker2, alive: 1 }
    - say: Every request is answered, by all replicas in turn
      expect: [ { at: 60s, traffic: users, failed: 0, late: 0, tasks: 3 } ]
    - say: The firewalls let 7946 in for both protocols, and still refuse everything else
      expect:
        - { at: 1s, on: manager1, run: ufw status verbose, prints: [ "Status: active", "7946" ], lacks: allow (incoming) }
        - { at: 1s, on: worker1, run: ufw status verbose, prints: [ "Status: active", "7946" ], lacks: allow (incoming) }
        - { at: 1s, on: worker2, run: ufw status verbose, prints: [ "Status: active", "7946" ], lacks: allow (incoming) }
        - { at: 1s, on: manager1, run: &other-ports "! ufw status | grep ALLOW | grep -vE '^((22|ssh|OpenSSH|2377|7946|4789|8080),?)+(/tcp|/udp)? '" }
        - { at: 1s, on: worker1, run: *other-ports }
        - { at: 1s, on: worker2, run: *other-ports }
        - { at: 1s, on: manager1, run: &both "ufw status | grep 7946 | grep -v /udp && ufw status | grep 7946 | grep -v /tcp" }
        - { at: 1s, on: worker1, run: *both }
        - { at: 1s, on: worker2, run: *both }
hints:
  - "`ufw allow 2377/tcp` opens a port on the host that you are on. Open the ports first, then form the swarm."
  - Every node needs 7946, for both protocols, and 4789/udp. Managers also need 2377/tcp.
  - "A loop saves typing: `for h in manager1 worker1 worker2; do ssh $h ufw allow 7946; done`"
solution: |
  ufw allow 2377/tcp
  for host in manager1 worker1 worker2; do ssh $host ufw allow 7946; ssh $host ufw allow 4789/udp; done
  docker swarm init
  TOKEN=$(docker swarm join-token -q worker)
  for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
  docker service create --name web --replicas 3 --publish 8080:80 nginx
also_right:
  - |
    for host in manager1 worker1 worker2; do
      ssh $host ufw allow OpenSSH
      ssh $host ufw allow from 172.31.0.0/24 to any port 2377,7946 proto tcp
      ssh $host ufw allow from 172.31.0.0/24 to any port 4789,7946 proto udp
    done
    docker swarm init
    TOKEN=$(docker swarm join-token -q worker)
    for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker service create --name web --replicas 3 --publish 8080:80 nginx
wrong:
  - |
    for host in manager1 worker1 worker2; do ssh $host ufw disable; done
    docker swarm init
    TOKEN=$(docker swarm join-token -q worker)
    for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker service create --name web --replicas 3 --publish 8080:80 nginx
  - |
    ufw allow 2377/tcp
    for host in manager1 worker1 worker2; do ssh $host ufw allow 7946; done
    docker swarm init
    TOKEN=$(docker swarm join-token -q worker)
    for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker service create --name web --replicas 3 --publish 8080:80 nginx
  - |
    ufw allow 2377/tcp
    for host in manager1 worker1 worker2; do ssh $host ufw allow 7946; ssh $host ufw allow 4789/tcp; done
    docker swarm init
    TOKEN=$(docker swarm join-token -q worker)
    for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker service create --name web --replicas 3 --publish 8080:80 nginx
  - |
    ufw allow 2377/tcp
    for host in manager1 worker1 worker2; do ssh $host ufw allow 7946/tcp; ssh $host ufw allow 4789/udp; done
    docker swarm init
    TOKEN=$(docker swarm join-token -q worker)
    for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1:2377; done
    docker service create --name web --replicas 3 --publish 8080:80 nginx
