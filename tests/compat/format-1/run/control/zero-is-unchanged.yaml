name: zero-is-unchanged
about: Settings of zero leave a swarm as it was when it is begun, alone or anew. Settings that are refused leave it too, and the client with an error.
cluster: { start: empty, managers: 2 }
timeline:
  - { at: 1s, id: begin, on: manager-1, docker: "swarm init --snapshot-interval 0 --dispatcher-heartbeat 0s --task-history-limit 3" }
  - { at: 5s, id: begun, on: manager-1, docker: "info" }
  - { at: 6s, id: refused, on: manager-2, docker: "swarm init --cert-expiry 30m" }
  - { at: 8s, id: there, on: manager-2, docker: "node ls" }
until: 40s
expect:
  - { command: begin, prints: "Swarm initialized" }
  - { command: begun, prints: [ "Snapshot Interval: 10000", "Heartbeat Period: 5 seconds", "Task History Retention Limit: 3" ] }
  - { command: refused, fails: "error updating cluster settings: rpc error: code = InvalidArgument desc = minimum certificate expiry time is: 1h0m0s" }
  - { command: there, prints: "Leader" }
