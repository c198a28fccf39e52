# Cause: The entrypoint of api is bash, which its image lacks.
# Repair: Correct it: `docker service update -d --entrypoint /app api`.
name: executable-not-found
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { api: { programs: [/app] } }
timeline:
  - { at: 0s, docker: "service create -d --name api --entrypoint bash api:1" }
until: 150s
