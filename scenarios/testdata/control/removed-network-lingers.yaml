name: removed-network-lingers
about: Only engines with a container on a removed network keep it, and for as long as that container runs (recorded).
cluster: { managers: [m1, m2], workers: [w1] }
images: { stubborn: { ignores_stop: true } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay back
      - service create -d --name old --mode global --network back --constraint node.hostname!=m2 stubborn
  - { at: 10s, docker: [service rm old, network rm back] }
  - { at: 11s, id: list, docker: network ls --filter name=back }
  - { at: 11s, id: of-worker, on: w1, docker: network ls }
  - { at: 11s, id: inspect, docker: network inspect back }
  - { at: 11s, id: create, docker: network create -d overlay back }
  - { at: 11s, id: remove, docker: network rm back }
  - { at: 11s, id: attach, docker: service create -d --name early --network back nginx }
  - { at: 11s, id: elsewhere, on: m2, docker: network inspect back }
  - at: 12s
    id: anew
    on: m2
    docker:
      - network create -d overlay back
      - service create -d --name new --mode global --network back nginx
  - { at: 26s, id: later, docker: network inspect back }
until: 30s
expect:
  - { command: list, prints: back }
  - { command: of-worker, prints: back }
  - { command: inspect, prints: '"Name": "old.' }
  - { command: create, fails: "Error response from daemon: network with name back already exists" }
  - { command: remove, fails: not found }
  - { command: attach, fails: not found }
  - { command: elsewhere, fails: network back not found }
  - { command: anew, succeeds: true }
  - { at: 21s, task: new.m2, state: Running }
  - { at: 21s, task: new.w1, state: Starting, because: "Its engine still has a network of this name." }
  - { at: 25s, service: new, running: 3 }
  - { command: later, prints: '"Name": "new.' }
