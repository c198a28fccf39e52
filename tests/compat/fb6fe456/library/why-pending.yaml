name: why-pending
about: A pending task shows why it is waiting. Every node is counted once, at the first filter that rejects it.
seed: 4
cluster:
  managers: [ { name: m1, memory: 8g } ]
  workers:
    - { name: w1, memory: 8g }
    - { name: w2, memory: 1g }
    - { name: w3, memory: 8g }
    - { name: w4, memory: 8g }
    - { name: w5, memory: 8g }
timeline:
  - { at: 0s, fault: { crash: w1 } }
  - at: 30s
    id: create
    docker: "service create --detach --name gold --reserve-memory 2g --constraint node.labels.tier==gold nginx"
  - { at: 35s, id: look, docker: "service ps --no-trunc gold" }
  - { at: 50s, docker: "node update --label-add tier=gold w2" }
  - { at: 70s, docker: "node update --label-add tier=gold w3" }
until: 90s
expect:
  - { at: 25s, node: w1, status: Down }
  - at: 34s
    task: gold.1
    state: Pending
    error: "no suitable node (scheduling constraints not satisfied on 4 nodes; 1 node not available for new tasks; insufficient resources on 1 node)"
  - at: 69s
    task: gold.1
    state: Pending
    because: "w2 lacks memory, and memory is checked before constraints."
  - { by: 71s, service: gold, running: 1 }
  - { at: 90s, task: gold.1, node: w3 }
  - { command: create, succeeds: true }
