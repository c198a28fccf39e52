name: local-image
about: Only the manager has the image.
cluster: { managers: [m1], workers: [w1] }
images: { app: { missing: true, cached: [m1] } }
timeline:
  - { at: 0s, id: make, docker: "service create -d --name app --replicas 4 app" }
until: 90s
