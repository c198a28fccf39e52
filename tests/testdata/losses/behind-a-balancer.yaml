name: behind-a-balancer
about: An external load balancer considers all nodes down, because of an update, a scale to zero, and failed nodes.
cluster: { managers: 1, workers: 2 }
images: { web: { start: 2s } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 1 --constraint node.hostname==worker-2 --publish 8080:80 web:1" }
  - { at: 10s, traffic: { name: users, to: "web:8080", through: [manager-1, worker-1], check: { every: 1s, falls: 2, rises: 1 }, rate: 10/s, for: 90s } }
  - { at: 20s, docker: "service update -d --image web:2 web" }
  - { at: 45s, docker: "service scale -d web=0" }
  - { at: 55s, docker: "service scale -d web=1" }
  - { at: 70s, fault: { freeze: [manager-1, worker-1], for: 10s } }
  - { at: 85s, fault: { kill_task: web.1 } }
until: 110s
