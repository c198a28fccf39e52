# CLU-002: sixty tasks run.
name: sixty-replicas
seed: 1
cluster: { managers: 3, workers: 3 }
timeline: [ { at: 1s, docker: "service create --name web --replicas 60 nginx" } ]
until: 30s
expect: [ { by: 10s, service: web, running: 60, replicas: 60/60 } ]
