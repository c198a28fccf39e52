# Whether the others can do without a manager is looked at when its demotion has the store's lock (spec control-plane
# 8.4): one of them died while it waited.
name: late-demotion
seed: 1
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 10s, fault: { slow_disk: manager-1, by: 2s } }
  - { at: 11s, docker: "service create --detach --name one --replicas 0 nginx" }
  - { at: 11s, docker: "service create --detach --name two --replicas 0 nginx" }
  - { at: 11s, docker: "service create --detach --name three --replicas 0 nginx" }
  - { at: 11100ms, id: demote, docker: "node demote manager-2" }
  - { at: 11200ms, fault: { crash: manager-3 } }
until: 40s
expect:
  - { command: demote, fails: "can't remove member from the raft: this would result in a loss of quorum" }
