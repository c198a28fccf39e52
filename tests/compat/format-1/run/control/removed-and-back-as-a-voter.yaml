name: removed-and-back-as-a-voter
about: A manager that is removed from the swarm right after its demotion misses the news, and joins Raft again through a follower. Nobody listens to it, but it counts - so one more failure costs the quorum of three managers that are only two.
cluster: { managers: [ m1, m2, m3 ], workers: [ w1 ] }
timeline:
  - { at: 20s, docker: [ "node demote m2", "node rm --force m2" ] }
  - { at: 101s, fault: { crash: m3 } }
  - { at: 130s, id: create, on: m1, docker: "service create --detach --name web app:1" }
until: 160s
expect:
  - { command: create, fails: "rpc error: code = " }
  - { at: 160s, node: m2, status: none }
