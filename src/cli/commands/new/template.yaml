# Save this as first.yaml, and run it with `swarm-sim run first.yaml`.
name: first
about: A worker crashes, and Swarm replaces its task.

# The hosts are manager-1 to manager-3, and worker-1 to worker-3. As in a real swarm, equal nodes are chosen at random.
cluster: { managers: 3, workers: 3 }

# What happens, in virtual time: docker commands, faults and traffic.
timeline:
  - at: 0s
    docker: service create --name web --replicas 6 --publish 8080:80 nginx
  - at: 30s
    fault: { crash: worker-1 }
until: 90s

# What must be true. Otherwise the run fails with exit code 1.
expect:
  - { at: 29s, service: web, running: 6 }
  - { at: 60s, node: worker-1, status: Down }
  - { at: 60s, service: web, running: 6 }
