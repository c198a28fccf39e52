name: removed-stack
cluster: {managers: 1, workers: 1, settings: {ties: by-id}}
images: { app: { stop: 8s } }
timeline:
  - { at: 0s, docker: "stack deploy -c - s", input: &f "services: {web: {image: app}}" }
  - { at: 30s, docker: ["stack rm s", "stack deploy -c - s"], input: *f }
until: 90s
