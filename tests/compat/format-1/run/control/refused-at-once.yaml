# What needs no write is answered at once, even while the store's lock is held by a write that cannot be committed (spec
# control-plane 3.6, 4): names that nobody has, roles that a node has already, settings that are not valid.
name: refused-at-once
seed: 1
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 10s, fault: { crash: [ manager-2, manager-3 ] } }
  - { at: 10100ms, id: holder, docker: "service create --detach --name other nginx" }
  - { at: 11s, id: promote, docker: "node promote nosuch" }
  - { at: 11s, id: worker, docker: "node demote worker-1" }
  - { at: 11s, id: rm, docker: "service rm nosuch" }
  - { at: 11s, id: scale, docker: "service scale --detach nosuch=3" }
  - { at: 11s, id: label, docker: "node update --label-rm zz worker-1" }
  - { at: 11s, id: expiry, docker: "swarm update --cert-expiry 30m" }
  - { at: 11s, id: waits, docker: "service scale --detach web=2" }
until: 40s
expect:
  - { at: 11100ms, command: promote, fails: "node nosuch not found" }
  - { at: 11100ms, command: worker, prints: "is already a worker." }
  - { at: 11100ms, command: rm, fails: "service nosuch not found" }
  - { at: 11100ms, command: scale, fails: "service nosuch not found" }
  - { at: 11100ms, command: label, fails: "key zz doesn't exist in node's labels" }
  - { at: 11100ms, command: expiry, fails: "minimum certificate expiry time is: 1h0m0s" }
  - { never: [ 11s, 15s ], command: waits, fails: "node lost leader status" }
  - { command: waits, fails: "node lost leader status" }
