# CLU-023: the leader that survived notices 10 to 20 s later. MGR-055: after eleven more ticks calls fail at once.
# CLU-024: a change that waits fails when the leader steps down.
# CLU-025: an hour without managers costs the containers nothing, and no node changes its state.
name: quorum-lost
seed: 1
cluster: { managers: [ { name: m1, availability: drain }, { name: m2, availability: drain }, { name: m3, availability: drain } ], workers: 3 }
timeline:
  - { at: 1s, docker: "service create --name web --replicas 6 nginx" }
  - { at: 60s, fault: { kill: [ m2, m3 ] } }
  - { at: 61s, id: write, on: m1, docker: "service scale --detach web=9" }
  - { at: 100s, id: late, on: m1, docker: "node ls" }
until: 1h2m
expect:
  - { always: [ 0s, 69.9s ], cluster: { leader: m1 } }
  - { by: 80.1s, cluster: { leader: none } }
  - { between: [ 69.9s, 80.1s ], command: write, fails: "Error response from daemon: rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status" }
  - { command: late, fails: "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online." }
  - { always: [ 59s, 1h2m ], service: web, running: 6 }
  - { always: [ 10s, 1h2m ], node: worker-1, status: Ready, running: 2 }
  - { always: [ 1s, 1h2m ], node: m3, status: Ready }
