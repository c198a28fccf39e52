name: networks-of-the-engine
about: What an engine says about networks before it asks a manager.
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 1s, id: none, docker: "network create -d overlay none" }
  - { at: 1s, id: bridge, docker: "network create -d overlay bridge" }
  - { at: 1s, id: worker, on: worker-1, docker: "network create -d overlay bridge" }
  - { at: 1s, id: subnet, docker: "network create -d overlay --subnet 10.5.0.7/24 back" }
  - { at: 1s, id: remove, docker: "network rm host" }
  - { at: 2s, docker: [ "network create -d overlay front", "network create -d overlay frontier" ] }
  - { at: 3s, id: list, docker: "network ls -q --no-trunc -f name=^front$$" }
until: 4s
expect:
  - { command: none, fails: "operation is not permitted on predefined none network" }
  - { command: bridge, fails: "network with name bridge already exists" }
  - { command: worker, fails: "operation is not permitted on predefined bridge network" }
  - { command: subnet, fails: "invalid subnet 10.5.0.7/24: it should be 10.5.0.0/24" }
  - { command: remove, fails: "host is a pre-defined network and cannot be removed" }
  - { command: list, succeeds: true }
