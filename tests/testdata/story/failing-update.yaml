# A later failure does not explain an earlier event. A program that fails by itself has no cause, and its replacement
# comes after the failure. A second change clears the status of the previous update, which explains nothing. Ended tasks
# do not have to stop when their service is removed. Requests to a failed program have no other reason.
name: failing-update
cluster: { managers: 1, workers: 3, settings: { ties: by-id } }
images:
  "app:2": { exit: { code: 1, after: 2s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --replicas 4 --publish 80:80 --update-parallelism 2 --update-failure-action rollback --update-max-failure-ratio 0.6 --update-monitor 10s app:1" }
  - { at: 10s, docker: "service update --detach --env-add A=1 web" }
  - { at: 45s, traffic: { name: users, to: "web:80", through: [worker-1, worker-2], rate: 100/s, for: 20s } }
  - { at: 50s, docker: "service update --detach --image app:2 web" }
  - { at: 100s, docker: "service update --detach --env-add B=1 web" }
  - { at: 140s, docker: "service scale --detach web=2" }
  - { at: 160s, docker: "service rm web" }
until: 170s
