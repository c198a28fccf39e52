name: backend-between-two-sweeps
about: Backends that live for a tenth of a second keep gossip busy, although no sweep of the invariants sees them.
cluster: { managers: 1, workers: 6 }
images: { bad: { exit: { code: 1, after: 102ms } } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay n
      - service create -d --name log --network n --mode global app
      - service create -d --name a --network n --replicas 3 bad
until: 6m
