# A write whose leader dies while it is under way is not made a second time (spec control-plane 3.2): its outcome is
# unknown to the client, who may find it done.
name: cut-off-write
seed: 2
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 10s, id: write, on: manager-2, docker: "service create --detach --name web nginx" }
  - { at: 10001700us, fault: { kill: manager-1 } }
  - { at: 60s, id: list, on: manager-2, docker: "service ls" }
until: 70s
expect:
  - { at: 10100ms, command: write, fails: "rpc error: code = Unavailable desc = error reading from server: EOF" }
  - { command: list, prints: "web" }
