# What was queued for a peer is sent for 16 s after its removal, and only as long as it arrives (spec control-plane 1.1).
name: switched-on-after-its-removal
about: A manager is dead for minutes, is demoted and removed, and is switched on again. Nobody tells it that there is a leader.
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 10s, fault: { crash: manager-3 } }
  - { at: 200s, docker: [ "node demote manager-3", "node rm manager-3" ] }
  - { at: 300s, fault: { restart: manager-3 } }
  - { at: 313s, id: ls, on: manager-3, docker: "node ls" }
until: 325s
expect:
  - { command: ls, fails: "The swarm does not have a leader." }
