name: node-ids
about: "`w1#1` stands for the ID of a node in stack files, updates, filters and services from the start."
cluster:
  managers: [m1]
  workers: [w1, w2]
  services:
    - spec: { Name: old, TaskTemplate: { ContainerSpec: { Image: nginx }, Placement: { Constraints: ["node.id==w2#1"] } } }
timeline:
  - at: 0s
    docker: stack deploy -c - shop
    input: |
      services: { db: { image: shop/db, deploy: { placement: { constraints: ["node.id == w1#1"] } } } }
  - { at: 10s, docker: "service update -d --constraint-rm 'node.id == w1#1' --constraint-add node.id==w2#1 shop_db" }
  - { at: 20s, id: tasks, docker: "stack ps --filter node=w1#1 shop" }
  - { at: 20s, id: of-service, docker: "service ps --filter node=w2#1 old" }
  - { at: 20s, id: nodes, docker: "node ls --filter id=w2#1" }
  - { at: 20s, id: none, docker: "service create -d --name early --constraint node.id==w1#2 nginx" }
expect:
  - { at: 9s, task: old.1, state: Running, node: w2 }
  - { at: 9s, task: shop_db.1, state: Running, node: w1 }
  - { at: 20s, task: shop_db.1, state: Running, node: w2 }
  - { command: tasks, prints: Shutdown }
  - { command: of-service, prints: old.1 }
  - { command: nodes, prints: w2 }
  - { command: none, fails: "value 'w1#2' is invalid" }
