name: cluster-volume
about: A service needs a cluster volume that does not exist.
cluster: { managers: 1, workers: [w1] }
timeline:
  - { at: 0s, id: make, docker: "service create --name db --mount type=cluster,source=data,target=/data postgres" }
until: 30s
