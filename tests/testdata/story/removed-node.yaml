# A node is removed together with its tasks: the story shows the node first. The global task that the orchestrator
# creates at the same time as a replacement never runs.
name: removed-node
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: ["service create --detach --name web --replicas 3 nginx", "service create --detach --name agent --mode global redis"] }
  - { at: 40s, docker: "node rm --force worker-1" }
until: 60s
