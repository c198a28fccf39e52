# While the leader removes a dead manager from Raft, writes and all reads of nodes wait. Other reads do not.
name: demotion-stall
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
timeline:
  - { at: 10s, fault: { crash: m3 } }
  - { at: 35s, docker: node demote m3 }
  - { at: 35.5s, id: nodes, docker: node ls }
  - { at: 35.5s, id: follower, on: m2, docker: node ls }
  - { at: 35.5s, id: worker, docker: node inspect w1 }
  - { at: 35.5s, id: info, docker: info }
  - { at: 35.5s, id: services, docker: service ls }
  - { at: 35.5s, id: write, docker: config create settings -, input: content }
until: 45s
expect:
  - { at: 36.5s, command: nodes, waits: true }
  - { at: 36.5s, command: follower, waits: true }
  - { at: 36.5s, command: worker, waits: true }
  - { at: 36.5s, command: info, waits: true }
  - { at: 36.5s, command: write, waits: true }
  - { at: 36.5s, command: services, succeeds: true }
  - { at: 40s, command: nodes, succeeds: true }
  - { at: 40s, command: write, succeeds: true }
