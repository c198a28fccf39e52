name: spread-or-binpack
about: Small tasks reserve half of the cluster. Spread leaves no node with room for a large task; binpack keeps whole nodes free.
seed: 2
# `--report DIR` shows utilization and fragmentation in nodes.svg. Try `--set strategy=binpack`, or all three:
#   swarm-sim sweep spread-or-binpack --vary strategy=spread,binpack,random --seeds 0..8
# These are the strategies of standalone Swarm (classic-strategies.yaml). Swarm mode always spreads.
params: { strategy: spread }
cluster:
  managers: [ { name: m1, availability: drain } ]
  # Each has 4 CPUs and 8 GiB.
  workers: 6
  settings: { scheduler: "classic-${strategy}" }
images:
  small: { memory: 1g }
  large: { memory: 5g }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 6 --reserve-cpu 1 --reserve-memory 1536m small" }
  - { at: 15s, docker: "service create --detach --name api --replicas 6 --reserve-cpu 1 --reserve-memory 1536m small" }
  - { at: 30s, docker: "service create --detach --name analytics --replicas 3 --reserve-cpu 3 --reserve-memory 6g large" }
until: 60s
# These hold for every strategy, so that a sweep ranks by its measurements.
expect:
  - { always: [ 20s, 60s ], service: web, running: 6 }
  - { always: [ 20s, 60s ], service: api, running: 6, because: "Small tasks fit anywhere, and Swarm never moves them to make room." }
  - at: 60s
    service: analytics
    tasks: 3
    because: "They need 9 of the 12 free CPUs. After spread, each node has only 2 left, so all three stay pending."
  - { at: 60s, task: analytics.1, state: [ Pending, Running ] }
