name: batch
about: Eight tasks of ten seconds each, beside a service that reserves a quarter of all memory.
params: { at_once: 2 }
cluster:
  managers: [{ name: m1, memory: 4g }]
  workers: [{ name: w1, memory: 4g }, { name: w2, memory: 4g }, { name: w3, memory: 4g }]
images: { work: { exit: { code: 0, after: 10s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 4 --reserve-memory 1g app" }
  - { at: 5s, docker: "service create -d --name batch --mode replicated-job --replicas 8 --max-concurrent ${at_once} work" }
until: 70s
