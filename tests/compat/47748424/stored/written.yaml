# The first deployment of a stack. Add commands, faults, requests and expectations to see what happens.
name: site
about: "The stack site is deployed to a new cluster. Known images, with ports and data as in their docs and an assumed time to start: nginx:1.27 (0 s). Unknown: SITE_TOKEN (--env-file sets variables). Words that begin with `zq` stand for unknown values."
cluster:
  managers: 1
  workers: 1
  settings: { ties: seeded, health_checks: by-command }
# No host has these images yet. Write how long yours take: {cached: none, pull: 20s, start: 2s}.
images:
  nginx:1.27: {like: nginx, cached: none}
timeline:
  - {at: 0s, docker: "SITE_TAG=1.27 docker stack deploy -c named.yml site", placeholders: true}
  - {at: 13s, traffic: {name: users-of-web-8080, to: site_web:8080, through: all, rate: 10/s, for: 30s}}
  # - {at: 23s, fault: {crash: worker-1}}
until: 53s
expect:
  - {by: 13s, service: site_web, running: 1}
# To see how available it is, uncomment these lines, remove any `for` from its traffic, and run it with `--until 365d`:
# failures:
#   - {fault: {crash: all}, between: {exponential: 30d}, repair: 1h}
