# The output of waiting clients, for services and jobs of every mode and every way in which a wait ends.
name: progress
cluster: { managers: 3, workers: 3, settings: { ties: by-id } }
images:
  batch: { exit: { code: 0, after: 3s } }
  crasher: { exit: { code: 1, after: 1s } }
  "web:2": { exit: { code: 1, after: 1s } }
  ghost: { missing: true }
timeline:
  - { at: 0s, docker: "service create --name once --mode replicated-job --replicas 12 --max-concurrent 10 batch" }
  - { at: 0s, docker: "service create --name everywhere --mode global-job batch" }
  - { at: 0s, docker: "service create --name failing --mode replicated-job --replicas 2 crasher" }
  - { at: 1s, docker: "service create --name loop --replicas 2 crasher" }
  - { at: 1s, docker: "service create --name ghost --replicas 1 ghost" }
  - { at: 2s, docker: "service create --name many --replicas 25 nginx" }
  - { at: 2s, docker: "service create --name nowhere --mode global --constraint node.labels.x==y nginx" }
  - { at: 2s, docker: "service create --name agent --mode global nginx" }
  - { at: 2s, docker: "service create --name detached --detach nginx" }
  - { at: 8s, docker: "service create --name web --replicas 2 --update-monitor 2s web:1" }
  - { at: 20s, docker: "service scale many=22 web=3 gone=7" }
  - { at: 40s, docker: "service update --image web:2 web" }
  - { at: 60s, docker: "service rollback web" }
  - { at: 80s, docker: "service update --update-failure-action rollback --image web:2 web" }
  - { at: 100s, docker: "service update --force many" }
  - { at: 101s, docker: "service rm many" }
  - { at: 110s, docker: "service update --force agent" }
  - { at: 110s, on: manager-3, docker: "service scale web=9" }
  - { at: 111s, fault: { crash: manager-3 } }
  - { at: 120s, on: manager-2, docker: "service create --name late --replicas 2 --constraint node.labels.x==y nginx" }
  - { at: 125s, fault: { kill: manager-2, for: 100ms } }
  - { at: 140s, on: manager-2, docker: "service update --force late" }
  - { at: 145s, fault: { crash: manager-1 } }
until: 170s
