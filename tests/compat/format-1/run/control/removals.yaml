# MGR-032: with one of three down, only the one that is down can be removed.
# MGR-033, NODE-005: with all up, one after the other can, down to the last.
name: removals
seed: 1
cluster: { managers: 5, workers: 0 }
timeline:
  - { at: 30s, fault: { kill: [ manager-4, manager-5 ] } }
  - { at: 40s, id: up, docker: "node demote manager-3" }
  - { at: 41s, id: down-1, docker: "node demote manager-4" }
  - { at: 60s, id: down-2, docker: "node demote manager-5" }
  - { at: 80s, id: third, docker: "node demote manager-3" }
  - { at: 100s, id: second, docker: "node demote manager-2" }
  - { at: 120s, id: last, docker: "node demote manager-1" }
  - { at: 121s, id: drain, docker: "node update --availability drain manager-1" }
until: 130s
expect:
  - { command: up, fails: "rpc error: code = FailedPrecondition desc = can't remove member from the raft: this would result in a loss of quorum" }
  - { command: down-1, succeeds: true }
  - { by: 55s, node: manager-4, manager: none }
  - { command: down-2, succeeds: true }
  - { by: 75s, node: manager-5, manager: none }
  - { command: third, succeeds: true }
  - { command: second, succeeds: true }
  - { by: 119s, node: manager-2, manager: none }
  - { command: last, fails: "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm" }
  - { command: drain, succeeds: true }
  - { at: 130s, cluster: { leader: manager-1 } }
