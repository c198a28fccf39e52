name: networks-without-a-leader
about: Without a leader a manager's engine still tells what it knows of networks itself. Names that differ in case only are refused by the store.
cluster: { managers: 3 }
timeline:
  - { at: 1s, docker: "network create -d overlay back" }
  - { at: 2s, id: same, docker: "network create -d overlay back" }
  - { at: 2s, id: case, docker: "network create -d overlay Back" }
  - { at: 3s, docker: "service create --mode global --name web --network back nginx" }
  - { at: 10s, fault: { crash: [ manager-1, manager-2 ] } }
  - { at: 50s, id: list, on: manager-3, docker: "network ls" }
  - { at: 50s, id: inspect, on: manager-3, docker: "network inspect back" }
  - { at: 50s, id: remove, on: manager-3, docker: "network rm nosuch" }
until: 60s
expect:
  - { command: same, fails: "network with name back already exists" }
  - { command: case, fails: "rpc error: code = Unknown desc = name conflicts with an existing object" }
  - { command: list, prints: "back" }
  - { command: inspect, prints: "back" }
  - { command: remove, fails: "network nosuch not found" }
