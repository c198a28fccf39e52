name: restarted-container
about: The container that `docker restart` leaves behind gets no requests, so the outage lasts until the replacement runs.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: service create -d --name web web }
  - { at: 30s, fault: { restart_task: web.1 } }
until: 100s
