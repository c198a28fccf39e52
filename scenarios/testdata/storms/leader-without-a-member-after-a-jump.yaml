name: leader-without-a-member-after-a-jump
about: A leader that has lost a member is not quiet after a jump of fast-forward.
seed: 60
cluster:
  managers: [m1, m2, m3]
  workers: [w1, { name: w2 }]
  settings: { heartbeat: 1h, fast_forward: true, history: 0, persist: [100ms, 400ms] }
timeline:
  - { at: 25s, fault: { lose_disk: leader, for: 2s } }
  - { at: 330s, docker: "swarm init --force-new-cluster", on: m1 }
until: 50h
