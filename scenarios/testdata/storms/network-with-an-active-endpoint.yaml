name: network-with-an-active-endpoint
about: A node does not leave a network on which one of its containers accepts connections.
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/24 n" }
  - { at: 1s, docker: "service create -d --name b --mode global-job --network n -p 8080:80 app" }
  - { at: 68.20s, docker: "restart b.w1", on: w1 }
  - { at: 72.20s, fault: { kill: w1, for: 3s, containers: survive } }
until: 6m
