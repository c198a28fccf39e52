# What the control API says to a placement that it does not take, word for word.
name: refused-by-the-manager
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, id: no-operator, docker: "service create --constraint node.role nginx" }
  - { at: 0s, id: one-sign, docker: "service create --constraint node.role=worker nginx" }
  - { at: 0s, id: bad-key, docker: "service create --constraint 1node==x nginx" }
  - { at: 0s, id: short-key, docker: "service create --constraint a==x nginx" }
  - { at: 0s, id: bad-value, docker: "service create --constraint 'node.labels.foo==a,b' nginx" }
  - { at: 0s, id: no-value, docker: "service create --constraint 'node.labels.foo==' nginx" }
  - { at: 0s, id: little-cpu, docker: "service create --reserve-cpu 0.0005 nginx" }
  - { at: 0s, id: little-memory, docker: "service create --reserve-memory 4194303 nginx" }
  - { at: 0s, id: little-limit, docker: "service create --limit-memory 1m nginx" }
  - { at: 1s, docker: "service create --detach --name web nginx" }
  - { at: 2s, id: bad-update, docker: "service update --constraint-add node.role=worker web" }
  # Neither a descriptor that names no label nor one with an empty label is looked at.
  - { at: 3s, id: odd-preference, docker: "service create --detach --name odd --placement-pref spread=node.labels. --placement-pref spread=zone nginx" }
until: 10s
expect:
  - { command: no-operator, fails: "Error response from daemon: rpc error: code = Unknown desc = constraint expected one operator from ==, !=" }
  - { command: one-sign, fails: "constraint expected one operator from ==, !=" }
  - { command: bad-key, fails: "rpc error: code = Unknown desc = key '1node' is invalid" }
  - { command: short-key, fails: "key 'a' is invalid" }
  - { command: bad-value, fails: "rpc error: code = Unknown desc = value 'a,b' is invalid" }
  - { command: no-value, fails: "value '' is invalid" }
  - { command: little-cpu, fails: "rpc error: code = InvalidArgument desc = invalid cpu value 0.0005: Must be at least 0.001" }
  - { command: little-memory, fails: "rpc error: code = InvalidArgument desc = invalid memory value 4194303: Must be at least 4MiB" }
  - { command: little-limit, fails: "invalid memory value 1048576: Must be at least 4MiB" }
  - { command: bad-update, fails: "constraint expected one operator from ==, !=" }
  - { at: 10s, service: web, running: 1 }
  - { command: odd-preference, succeeds: true }
  - { at: 10s, service: odd, running: 1 }
