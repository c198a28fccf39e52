name: host-network-and-a-port
about: A container that has the network of its host can have no other one, and a port of the routing mesh needs one.
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: "network create -d overlay back" }
  - { at: 1s, id: web, docker: "service create --detach --name web --network host --publish 8080:80 nginx" }
  - { at: 1s, docker: "service create --detach --name both --network host --network back nginx" }
  - { at: 1s, docker: "service create --detach --name alone --network host nginx" }
until: 5s
expect:
  - { command: web, succeeds: true }
  - { sometimes: [ 1s, 4s ], task: web.1, state: Failed, error: "cannot connect container to host network - container must be created in host network mode" }
  - { sometimes: [ 1s, 4s ], task: both.1, state: Failed, error: "cannot be connected to any other network" }
  - { by: 4s, service: alone, running: 1 }
