# Cause: The job migrate exits with code 1 on every attempt.
# Repair: Run a corrected image: `docker service update -d --image migrate:2 migrate`.
name: job-keeps-failing
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { "migrate:1": { exit: { code: 1, after: 2s } }, "migrate:2": { exit: { code: 0, after: 2s } } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 nginx:1.27" }
  - { at: 1s, docker: "service create -d --name migrate --mode replicated-job migrate:1" }
until: 150s
