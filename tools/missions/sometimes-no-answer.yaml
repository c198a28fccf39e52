name: sometimes-no-answer
title: "Broken: sometimes no answer"
scenario:
  cluster: { managers: [ manager1 ], workers: [ worker1, worker2, worker3 ] }
  images: { nginx: { server: { ports: [ 80 ] } } }
  timeline:
    - at: 0s
      script: |
        for host in manager1 worker1 worker2 worker3; do
          for port in 22/tcp 2377/tcp 7946/tcp 7946/udp 4789/udp; do ssh $host ufw allow $port; done
        done
        ssh worker2 ufw delete allow 4789/udp
        ssh worker2 ufw allow 4789/tcp
        for host in manager1 worker1 worker2 worker3; do ssh $host ufw --force enable; done
    - { at: 5s, docker: "service create --name web --replicas 4 --publish 8080:80 nginx" }
  until: 20s
hide_past: true
intro: Users say that web sometimes hangs, and works when they try again. It has four replicas on four nodes. You are on call.
predict:
  question: Suppose that `docker service ls` shows 4/4. What does that prove?
  answers:
    - That all four tasks answer requests
    - That the nodes have reported four running tasks
    - That the network between the nodes works
  right: b
steps:
  - say: Check what the managers believe.
    do: [ docker service ls, docker node ls ]
    view: hosts
    see: Four of four, and every node is Ready.
    prints: 4/4
    lacks: Down
  - say: Now do what users do.
    do: for i in 1 2 3 4; do curl --max-time 2 manager1:8080; done
    see: The users are right.
    prints: [ Hello from web, "curl: (28)" ]
explain:
  - Lists show what the nodes have reported. Only a real request tests the network path.
  - To narrow a fault down, change one thing at a time, and note what the failures have in common.
goal:
  say: Find the cause, and repair it. Keep all four nodes at work, and do not weaken their security more than needed.
  test:
    - { at: 20s, traffic: { name: users, to: "web:8080", through: all, rate: 9/s, for: 10s } }
  checks:
    - say: Every request is answered at once, through every node
      expect: [ { at: 40s, traffic: users, failed: 0, late: 0, tasks: 4 } ]
    - say: Each node runs a replica
      expect:
        - { at: 20s, node: manager1, alive: 1 }
        - { at: 20s, node: worker1, alive: 1 }
        - { at: 20s, node: worker2, alive: 1 }
        - { at: 20s, node: worker3, alive: 1 }
    - say: The hosts are still protected
      expect:
        - { at: 60s, on: manager1, run: ufw status verbose, prints: "Status: active", lacks: allow (incoming) }
        - { at: 60s, on: worker1, run: ufw status verbose, prints: "Status: active", lacks: allow (incoming) }
        - { at: 60s, on: worker2, run: ufw status verbose, prints: "Status: active", lacks: allow (incoming) }
        - { at: 60s, on: worker3, run: ufw status verbose, prints: "Status: active", lacks: allow (incoming) }
        - { at: 60s, on: manager1, run: &other-ports "! ufw status | grep ALLOW | grep -vE '^((22|ssh|2377|7946|4789|8080),?)+(/tcp|/udp)? '" }
        - { at: 60s, on: worker1, run: *other-ports }
        - { at: 60s, on: worker2, run: *other-ports }
        - { at: 60s, on: worker3, run: *other-ports }
  done: The firewall of worker2 allowed 4789 for TCP, but packets between containers travel over UDP. Heartbeats and gossip
    use other ports, so the node stayed Ready and its task stayed in every load balancer.
hints:
  - Which task never answers, and where does it run?
  - That node is Ready, so it reaches the manager. What else has to reach it?
  - Compare `ufw status` on that node with another one, letter by letter.
solution: ssh worker2 ufw allow 4789/udp
also_right:
  - ssh worker2 ufw allow from 172.31.0.0/24 to any port 4789 proto udp
wrong:
  - ssh worker2 ufw disable
  - docker node update --availability drain worker2
  - ssh worker2 ufw allow 1:65535/udp
  - heal worker2 all
  - ssh worker2 ufw default allow
  - ssh worker2 ufw allow from 172.31.0.1 to any port 4789 proto udp
