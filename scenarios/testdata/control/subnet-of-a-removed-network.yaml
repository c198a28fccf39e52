name: subnet-of-a-removed-network
about: A new network gets the subnet of a removed one that the engine still has. It heals by itself (recorded).
cluster: { managers: [m1] }
x-stack: &stack |
  services: { web: { image: nginx } }
timeline:
  - { at: 0s, docker: stack deploy -c - old, input: *stack }
  - { at: 10s, docker: [stack rm old, stack deploy -c - new], input: *stack }
  - { at: 20s, id: tasks, docker: service ps --no-trunc new_web }
until: 25s
expect:
  - { always: [10.5s, 19s], service: new_web, running: 0 }
  - { at: 22s, service: new_web, running: 1 }
  - { command: tasks, prints: [Rejected, "invalid pool request: Pool overlaps with other one on this address space"] }
