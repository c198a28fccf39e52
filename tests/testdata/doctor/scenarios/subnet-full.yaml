# Cause: The /28 network back has too few addresses for 16 tasks of api, so some stay New.
# Repair: Move to a larger network: `docker network create -d overlay big`, `docker service update -d --network-rm back --network-add big --update-parallelism 0 api`.
name: subnet-full
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "network create -d overlay --subnet 10.9.0.0/28 back" }
  - { at: 1s, docker: "service create -d --name api --replicas 3 --network back api:1" }
  - { at: 30s, docker: "service scale -d api=16" }
until: 150s
