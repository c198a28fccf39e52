name: changed-while-the-registry-answers
about: A client writes with the version that it read before it asked the registry.
cluster: { managers: [m1] }
x-stack: &stack |
  services: { web: { image: r.example/web, deploy: { replicas: 2 } } }
timeline:
  - { at: 0s, docker: ["service create -d --name api r.example/api:1", "service create -d --name gone r.example/api:1"] }
  - { at: 0s, docker: stack deploy -c - shop, input: *stack }
  - { at: 9s, fault: { registry: r.example, is: slow, by: 10s } }
  - { at: 10s, id: overtaken, docker: "service update -d --image r.example/api:2 api" }
  - { at: 10s, id: removed, docker: "service update -d --image r.example/api:2 gone" }
  - { at: 10s, id: unknown, docker: "service update -d --image r.example/api:2 nothing" }
  - { at: 11s, id: others, docker: [service scale -d api=2, service rm gone] }
  - { at: 21s, id: alone, docker: "service update -d --image r.example/api:1 api" }
  - { at: 40s, docker: service update -d --force shop_web }
  - { at: 45s, id: deploy, docker: stack deploy -c - shop, input: *stack }
until: 60s
expect:
  - { command: overtaken, fails: "rpc error: code = Unknown desc = update out of sequence" }
  - { command: removed, fails: not found }
  - { command: unknown, fails: service nothing not found }
  - { command: others, succeeds: true }
  - { command: alone, succeeds: true }
  - { command: deploy, fails: "update out of sequence", because: "The end of the rolling update changes the service." }
