# Cause: (1) api:1 and api:2 both crash, so the rollback paused. (2) Two replicas of store share one volume, and the second cannot lock it.
# Repair: Run `docker service update -d --image api:3 api` and `docker service scale -d store=1`.
name: two-rollback-paused-and-volume-locked
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { "api:1": { exit: { code: 1, after: 2s } }, "api:2": { exit: { code: 1, after: 2s } }, store: { data: { paths: [/data], second_writer: fails } } }
timeline:
  - { at: 0s, docker: "service create -d --name api --replicas 2 --update-failure-action rollback api:1" }
  - { at: 1s, docker: "service create -d --name store --constraint node.hostname==w1 --mount type=volume,src=store,dst=/data store:1" }
  - { at: 20s, docker: "service scale -d store=2" }
  - { at: 30s, docker: "service update -d --image api:2 api" }
until: 150s
