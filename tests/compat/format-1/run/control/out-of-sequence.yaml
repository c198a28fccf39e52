# NODE-003: whoever changes an object that somebody else has changed since it was read is refused, if it had to wait for
# the store's lock until then (spec control-plane 4, 8.4).
name: out-of-sequence
seed: 1
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 10s, fault: { slow_disk: manager-1, by: 500ms } }
  - { at: 11s, id: first, docker: "service scale --detach web=3" }
  - { at: 11010ms, id: second, on: manager-2, docker: "service update --detach --env-add A=b web" }
  - { at: 11010ms, id: third, on: manager-3, docker: "service scale --detach web=2" }
  - { at: 20s, id: label, docker: "node update --label-add x=1 worker-1" }
  - { at: 20010ms, id: drain, on: manager-2, docker: "node update --availability drain worker-1" }
  - { at: 25s, id: history, docker: "swarm update --task-history-limit 1" }
  - { at: 25010ms, id: rotation, on: manager-2, docker: "swarm join-token --rotate worker" }
until: 30s
expect:
  - { command: first, succeeds: true }
  - { command: second, fails: "rpc error: code = Unknown desc = update out of sequence" }
  - { command: third, fails: "update out of sequence" }
  - { command: label, succeeds: true }
  - { command: drain, fails: "update out of sequence" }
  - { command: history, succeeds: true }
  - { command: rotation, fails: "update out of sequence" }
