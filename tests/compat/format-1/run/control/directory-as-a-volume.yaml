name: directory-as-a-volume
about: A mount without a type is a volume, and a path of the host is no name of one. Docker accepts it, and every task is rejected on its node.
cluster: { managers: 1, workers: 1 }
images: { ghost: { missing: true } }
timeline:
  - { at: 0s, id: volume, docker: "service create --detach --name web --mount source=/srv/data,target=/data nginx" }
  - { at: 0s, id: bind, docker: "service create --detach --name api --mount type=bind,source=/srv/data,target=/data nginx" }
  - { at: 1s, id: unknown, docker: "service create --detach --name ghost ghost" }
until: 4s
expect:
  - { command: volume, succeeds: true }
  - { by: 3s, task: web.1, state: Rejected, error: "invalid volume mount source, must not be an absolute path: /srv/data" }
  - { by: 3s, service: api, running: 1 }
  - { command: unknown, prints: "image ghost:latest could not be accessed on a registry to record" }
