name: port-closed-one-way
about: A firewall that stops what one side sends to port 2377 of the other does not stop answers over connections that the other has opened.
cluster: { managers: 3, workers: [ w1, w2 ] }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --constraint node.role==worker nginx" }
  # Agents open connections to managers, never the other way round: w1 notices nothing.
  - { at: 10s, fault: { block: [ [ manager-1, manager-2, manager-3 ], w1 ], port: 2377, one_way: true } }
  - { at: 15s, docker: "service scale web=6" }
  # What w2 asks does not arrive.
  - { at: 60s, fault: { block: [ w2, [ manager-1, manager-2, manager-3 ] ], port: 2377, one_way: true } }
  - { at: 61s, docker: "service update --detach --label-add a=b web" }
  - { at: 120s, fault: { heal: [ w2, all ] } }
  # The leader hears what the others ask, and they hear its answers, but nothing that it asks.
  - { at: 180s, fault: { block: [ manager-1, all ], port: 2377, one_way: true } }
until: 260s
expect:
  - { always: [ 0s, 179s ], node: w1, status: Ready }
  - { by: 25s, service: web, running: 6 }
  - { between: [ 68s, 80s ], node: w2, status: Down }
  - { by: 135s, node: w2, status: Ready }
  - { always: [ 0s, 180s ], cluster: { leader: manager-1 } }
  - { between: [ 180s, 210s ], cluster: { leader: [ manager-2, manager-3 ] } }
