name: node-of-a-stopping-engine
about: The manager of an engine that is told to stop ends at once, so that another one leads. The engine itself waits for its containers.
cluster: { managers: [ m1, m2, m3 ] }
images: { slow: { stop: 8s } }
timeline:
  - { at: 0s, docker: "service create --detach --name web --publish 80:80 --constraint node.hostname==m1 slow:1" }
  - { at: 20s, fault: { stop: m1 } }
  - { at: 22s, fault: { restart: m1 } }
until: 60s
expect:
  - { by: 41s, cluster: { leader: [ m2, m3 ] } }
  - { at: 21s, cluster: { leader: none } }
  - { at: 60s, node: m1, status: Ready, manager: Reachable }
