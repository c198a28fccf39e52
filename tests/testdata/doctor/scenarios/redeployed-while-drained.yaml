# Cause: w1 is drained, and the database was deployed again while its task waited, so that the scheduler has dropped it.
name: redeployed-while-drained
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: "service create -d --name db --constraint node.hostname==w1 shop/db:1" }
  - { at: 60s, docker: "node update --availability drain w1" }
  - { at: 120s, docker: "service update -d --label-add release=2 db" }
  - { at: 121s, docker: "service create -d --name web nginx" }
until: 240s
