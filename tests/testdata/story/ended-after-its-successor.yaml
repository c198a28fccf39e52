name: ended-after-its-successor
about: Three updates in a row, each of which starts a new task before the last one is healthy.
cluster: { managers: [ m1 ], workers: [ w1 ], settings: { ties: by-id } }
images: { app: { health: { after: 10s, interval: 2s } }, "app:2": { health: { after: 10s, interval: 2s } } , "app:3": { health: { after: 10s, interval: 2s } } }
timeline:
  - { at: 0s, docker: "service create --detach --name app --update-order start-first --update-failure-action pause --health-cmd x --health-interval 2s app:1" }
  - { at: 30s, docker: "service update --detach --image app:2 app" }
  - { at: 35s, docker: "service update --detach --image app:3 app" }
  - { at: 38s, docker: "service update --detach --image app:4 app" }
until: 60s
