name: attachments-awaited
about: A task that waits for addresses of its node takes an update for the end of its patience.
cluster: { managers: [ master ], workers: [ worker1, worker2 ] }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/29 tiny" }
  - { at: 5s, docker: "service create --detach --name t --network tiny --constraint node.role==worker app" }
  - { at: 20s, docker: "service scale --detach t=3" }
  - { at: 31s, docker: "service update --detach --update-parallelism 0 --force t" }
  - { at: 32s, id: tasks, docker: "service ps --no-trunc t" }
until: 33s
expect:
  - { command: tasks, prints: "node is missing network attachments, ip addresses may be exhausted" }
