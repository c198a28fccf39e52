name: ingress-removed-from-a-lost-node
about: A node loses its address on a removed network, even if it still has a task there.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 1s, docker: "service create -d --name a --mode global --update-order start-first -p 8080:80 --constraint node.role==worker hc" }
  - { at: 11.20s, fault: { crash: w1 } }
  - { at: 41.20s, docker: "service update -d --force --publish-rm 80 a" }
  - { at: 46.20s, docker: "network rm ingress" }
until: 6m
