name: parameters
about: Only this sentence has ${shown}.
params:
  shown: 1
  replicas: 2
  inner: 3
  outer: "${inner}"
cluster: { managers: 1 }
timeline:
  - at: 0s
    docker: stack deploy -c - app
    input: |
      services:
        web:
          image: nginx${tag}
  - at: 5s
    script: |
      count=3
      echo ${count} ${replcas}
      docker service rm wbe
      docker service rm old || true
