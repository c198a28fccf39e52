name: unheard-name
about: The only task of a name ends, and a node does not hear of the one that takes its place. That the name is not known is the doing of the fault, and before it of the update.
cluster: { managers: [n1], workers: [n2, n3] }
images: { db: { start: 5s } }
timeline:
  - { at: 0s, docker: ["network create -d overlay back", "service create --detach --name web --network back --constraint node.hostname==n3 web", "service create --detach --name db --network back --constraint node.hostname==n2 db"] }
  - { at: 15s, traffic: { name: calls, to: "db:80", from: web, rate: 10/s, for: 60s } }
  - { at: 20s, docker: "service update --detach --force db" }
  - { at: 25s, fault: { gossip_loss: [n3, all], rate: 100%, for: 60s } }
until: 80s
expect:
  - { over: [15s, 20s], traffic: calls, failed: 0 }
  - { over: [55s, 75s], traffic: calls, failed: 0 }
