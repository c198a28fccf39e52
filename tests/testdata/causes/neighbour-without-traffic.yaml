name: neighbour-without-traffic
about: A later service takes the memory of the host, before any request or fault.
cluster: { managers: [{ name: w1, memory: 2g }] }
images: { web: { memory: 1400M }, hog: { memory: 900M } }
timeline:
  - { at: 0s, docker: service create -d --name web web }
  - { at: 40s, docker: service create -d --name hog hog }
until: 120s
