name: reaper
cluster: { managers: 3, workers: 2 }
controllers:
  - { name: reaper, on: manager-1, every: 60s, from: 30s }
timeline:
  - { at: 0s, docker: config create branch-main -, input: main }
  - { at: 1s, docker: service create -d --name preview-main --label preview app }
  - { at: 2s, docker: service create -d --name preview-old --label preview app }
expect:
  - { at: 300s, service: preview-main, running: 1 }
  - { at: 300s, service: preview-old, alive: 0 }
until: 300s
