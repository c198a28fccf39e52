name: asked-behind-a-join
about: What an engine is asked for while it joins is done as soon as that has failed.
cluster: { managers: 3, workers: [ { name: late, swarm: false } ] }
timeline:
  - { at: 9s, fault: { block: [ all, late ], port: 2377, one_way: true } }
  - { at: 10s, id: join, on: late, docker: "swarm join --token manager-token manager-1" }
  - { at: 11s, id: leave, on: late, docker: "swarm leave --force" }
until: 20s
expect:
  - { command: join, fails: "could not connect to prospective new cluster member" }
  - { command: leave, fails: "This node is not part of a swarm" }
