# Written by swarm-sim plan. It expects the finding, and has no values that may be secret.
# The next plan replaces this file: rename it before you edit it. Words with `zq` stand for unknown values.
name: shop-never-converges
about: "worker never gets all its tasks"
seed: 1
until: 106.003371002s
expect:
  - { at: 106.003371002s, service: shop_worker, pending: { min: 1 } }
cluster:
  managers: [{ name: manager-1, cpus: 4, memory: 8192m }]
  workers: [{ name: worker-1, cpus: 4, memory: 8192m }]
  settings: { ties: seeded, health_checks: by-command }
images:
  example/web:1: { cached: none }
  example/web:2: { cached: none }
  example/worker:1: { cached: none }
timeline:
  - at: 0s
    id: deploy-1
    docker: "api stack deploy shop"
    input: |
      {"networks": [
        {"Name":"shop_default","Driver":"overlay","Labels":{"com.docker.stack.namespace":"shop"}}
      ], "services": [
        {"Name":"shop_web","Labels":{"com.docker.stack.image":"example/web:1","com.docker.stack.namespace":"shop"},"TaskTemplate":{"ContainerSpec":{"Image":"example/web:1","Labels":{"com.docker.stack.namespace":"shop"},"Mounts":[{"Type":"volume","Source":"shop_uploads","Target":"/uploads","VolumeOptions":{"Labels":{"com.docker.stack.namespace":"shop"}}}]},"Networks":[{"Target":"shop_default","Aliases":["web"]}]},"Mode":{"Replicated":{}},"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"ingress"}]}}
      ]}
  - { at: 10.001846306s, traffic: { name: users-1, to: shop_web:8080, rate: 100/s, for: 96.001524696s, through: [manager-1, worker-1] } }
  - at: 13s
    id: deploy-2
    docker: "api stack deploy shop"
    input: |
      {"networks": [
        {"Name":"shop_default","Driver":"overlay","Labels":{"com.docker.stack.namespace":"shop"}}
      ], "services": [
        {"Name":"shop_web","Labels":{"com.docker.stack.image":"example/web:2","com.docker.stack.namespace":"shop"},"TaskTemplate":{"ContainerSpec":{"Image":"example/web:2","Labels":{"com.docker.stack.namespace":"shop"},"Env":["MODE=(hidden-4)"],"Mounts":[{"Type":"volume","Source":"shop_uploads","Target":"/uploads","VolumeOptions":{"Labels":{"com.docker.stack.namespace":"shop"}}}]},"Networks":[{"Target":"shop_default","Aliases":["web"]}]},"Mode":{"Replicated":{}},"EndpointSpec":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"ingress"}]}},
        {"Name":"shop_worker","Labels":{"com.docker.stack.image":"example/worker:1","com.docker.stack.namespace":"shop"},"TaskTemplate":{"ContainerSpec":{"Image":"example/worker:1","Labels":{"com.docker.stack.namespace":"shop"}},"Placement":{"Constraints":["node.role == nobody"]},"Networks":[{"Target":"shop_default","Aliases":["worker"]}]},"Mode":{"Replicated":{}}}
      ]}
