# Cause: train needs three GPUs and the cluster has two.
# Repair: Scale down: `docker service scale -d train=2`.
name: gpus-used-up
cluster: { managers: [m1], workers: [{ name: w1, generic: { gpu: 2 } }, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create -d --name train --replicas 3 --generic-resource gpu=1 train:1" }
until: 150s
