name: unhealthy-loop
about: Tasks become unhealthy, and exit with code 0 when they are stopped.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3] }
images: { web: { health: { until: 10s } } }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --health-cmd check --health-interval 2s web" }
until: 100s
